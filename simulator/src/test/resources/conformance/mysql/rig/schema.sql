CREATE DATABASE app;
CREATE TABLE app.kv (k VARCHAR(64) PRIMARY KEY, v LONGTEXT);
CREATE DATABASE heartbeat;
CREATE TABLE heartbeat.heartbeat (ts VARCHAR(26) NOT NULL, server_id INT UNSIGNED NOT NULL PRIMARY KEY);

CREATE USER root, app, batch, reports, proxy, heartbeat, exporter IDENTIFIED BY 'exporter', repl IDENTIFIED BY 'secret';
GRANT ALL ON *.* TO root WITH GRANT OPTION;
GRANT ALL ON app.* TO app, batch;
GRANT SELECT ON app.* TO reports;
GRANT ALL ON heartbeat.* TO heartbeat;
GRANT PROCESS, REPLICATION CLIENT, SELECT ON *.* TO exporter;
GRANT REPLICATION SLAVE, BACKUP_ADMIN ON *.* TO repl;
