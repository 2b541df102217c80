-- PostgreSQL's functions as DuckDB macros. A name with a leading underscore is internal; those that
-- are not defined here are the server's state, from Snapshot.

-- Two unsigned types, which PostgreSQL lacks, stand for types with their own text form.
CREATE TYPE pg_lsn AS UHUGEINT;
CREATE TYPE regclass AS UINTEGER;
CREATE TYPE xid AS BIGINT;
CREATE TYPE not_simulated AS BIGINT;
CREATE TYPE text_not_simulated AS VARCHAR;
CREATE TYPE time_not_simulated AS TIMESTAMPTZ;

-- Casts and operators. Arguments often pass through a list of one element. That evaluates them only
-- once, and DuckDB would choose an overload without knowing the type of an aggregate.
CREATE MACRO _text(v) AS list_transform(list_transform([v], lambda y: {t: typeof(y), s: y::VARCHAR}), lambda x: CASE
  WHEN x.t = 'UHUGEINT' THEN printf('%X/%X', x.s::UBIGINT >> 32, x.s::UBIGINT & 4294967295)
  WHEN x.t = 'UINTEGER' THEN coalesce(_object_names()[x.s], x.s)
  WHEN x.t IN ('DOUBLE', 'FLOAT') AND x.s LIKE '%.0' THEN x.s[:-3]
  WHEN x.t = 'INTERVAL' THEN replace(x.s, 'month', 'mon')
  WHEN x.t LIKE '%[]' THEN '{' || array_to_string(list_transform(x.s::VARCHAR[], lambda e:
    CASE WHEN e = '' OR regexp_matches(e, '[ ,{}"]') THEN '"' || replace(e, '"', '\"') || '"'
    ELSE coalesce(e, 'NULL') END), ',') || '}'
  ELSE x.s END)[1];
CREATE MACRO _lsn(v UHUGEINT) AS v, (v) AS CASE
  WHEN NOT regexp_full_match(v::VARCHAR, '[0-9A-Fa-f]{1,8}/[0-9A-Fa-f]{1,8}')
  THEN error('invalid input syntax for type pg_lsn: "' || v || '"')
  ELSE (('0x' || split_part(v::VARCHAR, '/', 1))::UBIGINT * 4294967296
    + ('0x' || split_part(v::VARCHAR, '/', 2))::UBIGINT)::UHUGEINT END;
CREATE MACRO _find_object(v) AS coalesce(
  TRY_CAST(v::VARCHAR AS UINTEGER),
  _object_ids()[regexp_replace(replace(v::VARCHAR, '"', ''), '^(public|pg_catalog)\.', '')]::UINTEGER);
CREATE MACRO _object(kind, v) AS list_transform([v::VARCHAR], lambda x: CASE WHEN x IS NOT NULL
  THEN coalesce(_find_object(x), error(kind || ' "' || x || '" does not exist')) END)[1];
CREATE MACRO _regclass(v) AS _object('relation', v);
CREATE MACRO _regrole(v) AS _object('role', v);
CREATE MACRO _regnamespace(v) AS _object('schema', v);
CREATE MACRO to_regclass(v) AS _find_object(v);
CREATE MACRO _array(v) AS '[' || trim(v, '{} ') || ']';
CREATE MACRO _typed_minus(a UHUGEINT, b UHUGEINT) AS (a::HUGEINT - b::HUGEINT)::DECIMAL(38, 0), (a, b) AS a - b;
CREATE MACRO _typed_divide(a BIGINT, b BIGINT) AS a // b, (a, b) AS a / b;
CREATE MACRO _text_concat(a VARCHAR[], b VARCHAR) AS list_append(a, b), (a, b) AS a || b;
CREATE MACRO _typed_concat(a BIGINT[], b BIGINT) AS list_append(a, b), (a, b) AS _text_concat(a, b);
CREATE MACRO _minus(a, b) AS list_transform([{l: a, r: b}], lambda x: _typed_minus(x.l, x.r))[1];
CREATE MACRO _divide(a, b) AS list_transform([{l: a, r: b}], lambda x: _typed_divide(x.l, x.r))[1];
CREATE MACRO _concat(a, b) AS list_transform([{l: a, r: b}], lambda x: _typed_concat(x.l, x.r))[1];
CREATE MACRO _join(a, b) AS a || b;
CREATE MACRO _interval(v, digits) AS
  v::INTERVAL + to_microseconds(round(microsecond(v::INTERVAL), digits - 6) - microsecond(v::INTERVAL));
CREATE MACRO _timestamptz(v, digits) AS
  make_timestamptz(round(epoch_us(v::TIMESTAMPTZ), digits - 6));

-- The arguments of functions that change the server; see AdminCalls.
CREATE MACRO _call_value(words) AS {_call_value: to_json([words])::VARCHAR};
CREATE MACRO _call_fields(words) AS {_call_fields: to_json([words])::VARCHAR};
CREATE MACRO _call_count(words) AS {_call_count: to_json(list(words))::VARCHAR};

-- Time
CREATE MACRO now() AS _now();
CREATE MACRO clock_timestamp() AS _now();
CREATE MACRO statement_timestamp() AS _now();
CREATE MACRO transaction_timestamp() AS _now();
CREATE MACRO _current_timestamp() AS _now();
CREATE MACRO _localtimestamp() AS _now()::TIMESTAMP;
CREATE MACRO _current_time() AS _now()::TIMETZ;
CREATE MACRO _localtime() AS _localtimestamp()::TIME;
CREATE MACRO _current_date() AS _now()::DATE;
CREATE MACRO pg_postmaster_start_time() AS _start_time();
CREATE MACRO _typed_age(id BIGINT) AS
    CASE WHEN id < 3 THEN 2147483647 ELSE ((_next_xid() - id + 2147483648) & 4294967295) - 2147483648 END,
  (v) AS system.main.age(_current_date()::TIMESTAMP, v::TIMESTAMP);
CREATE MACRO age(v) AS list_transform([v], lambda x: _typed_age(x))[1],
  (a, b) AS system.main.age(a::TIMESTAMP, b::TIMESTAMP);
CREATE MACRO mxid_age(id) AS CASE WHEN id = 0 THEN 2147483647 ELSE 1 - id END;
CREATE MACRO justify_interval(v) AS normalized_interval(v);
CREATE MACRO _as_time(v) AS CASE
  WHEN typeof(v) LIKE 'TIMESTAMP%' OR typeof(v) = 'DATE' THEN v::VARCHAR::TIMESTAMPTZ
  WHEN typeof(v) = 'INTERVAL' THEN to_timestamp(0) + v::VARCHAR::INTERVAL
  ELSE error('to_char() is simulated only for times') END;
CREATE MACRO to_char(v, pattern) AS list_transform([{t: v, p: pattern}], lambda x: list_reduce(
  string_split(strftime(_as_time(x.t), 'YYYY %Y,MM %m,DD %d,HH24 %H,MI %M,SS %S,MS %g,US %f,Mon %b,Day %A,TZ %Z'), ','),
  lambda done, code: replace(done, split_part(code, ' ', 1), split_part(code, ' ', 2)), x.p))[1];

-- Session and settings
CREATE MACRO version() AS 'PostgreSQL ' || _settings()['server_version'] || ' on x86_64-pc-linux-gnu, simulated by Skew';
CREATE MACRO pg_backend_pid() AS _pid();
CREATE MACRO current_database() AS _current_catalog();
CREATE MACRO current_schema() AS 'public';
CREATE MACRO _current_schema() AS 'public';
CREATE MACRO _current_user() AS _user();
CREATE MACRO _current_role() AS _user();
CREATE MACRO _session_user() AS _user();
CREATE MACRO inet_server_addr() AS _server_address()::VARCHAR;
CREATE MACRO inet_server_port() AS CASE WHEN _server_address() IS NOT NULL THEN 5432 END;
CREATE MACRO current_setting(name) AS coalesce(_settings()[lower(name)],
    error('configuration parameter "' || name || '" does not exist or is not simulated')),
  (name, missing_ok) AS _settings()[lower(name)];
CREATE MACRO pg_get_userbyid(id) AS _text(id::UINTEGER);
CREATE MACRO pg_encoding_to_char(id) AS CASE WHEN id = 6 THEN 'UTF8' END;
CREATE MACRO pg_blocking_pids(pid) AS coalesce((_blockers()::MAP(BIGINT, INTEGER[]))[pid::BIGINT], []);

-- WAL and recovery
CREATE MACRO _on_primary(v, what) AS CASE WHEN _in_recovery()
  THEN error(E'recovery is in progress\nHINT:  ' || what || ' cannot be executed during recovery.') ELSE v END;
CREATE MACRO _on_standby(v) AS CASE WHEN _in_recovery() THEN v
  ELSE error(E'recovery is not in progress\nHINT:  Recovery control functions can only be executed during recovery.') END;
CREATE MACRO pg_is_in_recovery() AS _in_recovery();
CREATE MACRO pg_current_wal_lsn() AS _on_primary(_insert_lsn()::pg_lsn, 'WAL control functions');
CREATE MACRO pg_current_wal_insert_lsn() AS pg_current_wal_lsn();
CREATE MACRO pg_current_wal_flush_lsn() AS _on_primary(_flush_lsn()::pg_lsn, 'WAL control functions');
CREATE MACRO pg_last_wal_receive_lsn() AS _receive_lsn()::pg_lsn;
CREATE MACRO pg_last_wal_replay_lsn() AS _replay_lsn()::pg_lsn;
CREATE MACRO pg_last_xact_replay_timestamp() AS _replay_time()::TIMESTAMPTZ;
CREATE MACRO pg_is_wal_replay_paused() AS _on_standby(_replay_paused());
CREATE MACRO pg_get_wal_replay_pause_state() AS _on_standby(if(_replay_paused(), 'paused', 'not paused'));
CREATE MACRO txid_current() AS CASE WHEN _in_recovery()
  THEN error('cannot execute pg_current_xact_id() during recovery') ELSE _next_xid() END;
CREATE MACRO pg_current_xact_id() AS txid_current();
CREATE MACRO pg_wal_lsn_diff(a, b) AS (_lsn(a)::HUGEINT - _lsn(b)::HUGEINT)::DECIMAL(38, 0);
CREATE MACRO pg_walfile_name(v) AS _on_primary(list_transform([(_lsn(v)::BIGINT - 1) >> 24],
  lambda n: printf('%08X%08X%08X', _timeline(), n >> 8, n & 255))[1], 'pg_walfile_name()');

-- Sizes
CREATE MACRO pg_size_pretty(bytes) AS list_transform([bytes::DOUBLE], lambda n: CASE
  WHEN abs(n) < 10240 THEN n::BIGINT || ' bytes'
  WHEN abs(n) < 10239.5 * 1024 THEN round(n / 1024)::BIGINT || ' kB'
  WHEN abs(n) < 10239.5 * 1024 ^ 2 THEN round(n / 1024 ^ 2)::BIGINT || ' MB'
  WHEN abs(n) < 10239.5 * 1024 ^ 3 THEN round(n / 1024 ^ 3)::BIGINT || ' GB'
  ELSE round(n / 1024 ^ 4)::BIGINT || ' TB' END)[1];
CREATE MACRO pg_size_bytes(text) AS (regexp_extract(text, '[-0-9.]+')::DOUBLE * 1024 ^ coalesce(
  list_position(['kb', 'mb', 'gb', 'tb'], lower(regexp_extract(text, '[A-Za-z]+'))), 0))::BIGINT;
CREATE MACRO pg_database_size(v) AS list_transform([v::VARCHAR], lambda x: CASE WHEN x IS NOT NULL
  THEN coalesce(_database_sizes()[x], error('database "' || x || '" does not exist')) END)[1]::BIGINT;
CREATE MACRO pg_relation_size(v) AS
  list_transform([_text(_regclass(v))], lambda x: CASE x
    WHEN 'orders' THEN _table_size() WHEN 'orders_pkey' THEN _index_size() ELSE len(x) * 0 END)[1]::BIGINT;
CREATE MACRO pg_table_size(v) AS pg_relation_size(v);
CREATE MACRO pg_indexes_size(v) AS ((_text(_regclass(v)) = 'orders')::BIGINT * _index_size());
CREATE MACRO pg_total_relation_size(v) AS pg_relation_size(v) + pg_indexes_size(v);

-- Text and arrays
CREATE MACRO quote_ident(v) AS
  CASE WHEN regexp_full_match(v, '[a-z_][a-z0-9_]*') THEN v ELSE '"' || replace(v, '"', '""') || '"' END;
CREATE MACRO quote_literal(v) AS '''' || replace(_text(v), '''', '''''') || '''';
CREATE MACRO _format(pattern, items) AS array_to_string(list_transform(string_split(pattern, '%'), lambda part, i: CASE
  WHEN i = 1 THEN part
  WHEN part[1] = 's' THEN coalesce(items[i - 1], '') || part[2:]
  WHEN part[1] = 'I' THEN quote_ident(items[i - 1]) || part[2:]
  WHEN part[1] = 'L' THEN coalesce('''' || replace(items[i - 1], '''', '''''') || '''', 'NULL') || part[2:]
  ELSE error('format() is simulated only with %s, %I and %L') END), '');
CREATE MACRO _substring(v, pattern) AS CASE WHEN NOT regexp_matches(v, pattern) THEN NULL
  WHEN contains(replace(pattern, '\(', ''), '(') THEN regexp_extract(v, pattern || '()', 1)
  ELSE regexp_extract(v, pattern) END;
CREATE MACRO btrim(v) AS trim(v), (v, characters) AS trim(v, characters);
CREATE MACRO octet_length(v) AS strlen(v);
CREATE MACRO host(v) AS v;
CREATE MACRO array_length(v, dimension) AS nullif(len(v), 0);
CREATE MACRO array_upper(v, dimension) AS nullif(len(v), 0);
