# Usual corrections of rules on machines. Rewrite describes the format.
- why: waiting for the disk is idle time
  find: '(i?rate\(node_cpu_seconds_total\{[^}]*)mode="idle"([^}]*\}\[\w+\]\))'
  replace: 'sum without (mode) ($1mode=~"idle|iowait"$2)'
- why: waiting for the disk is idle time
  find: '(node_cpu_seconds_total\{[^}]*)mode!="idle"'
  replace: '$1mode!~"idle|iowait"'
- why: free bytes include the blocks that are reserved for root
  find: \bnode_filesystem_free_bytes\b
  replace: node_filesystem_avail_bytes
- why: the kernel frees the page cache when it needs the memory
  find: \bnode_memory_MemFree_bytes\b
  replace: node_memory_MemAvailable_bytes
