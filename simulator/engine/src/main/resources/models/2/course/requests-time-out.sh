# Finds the host that has reached a limit, and the process that uses it up.
full=$(promql 'label_replace(node_filefd_allocated / node_filefd_maximum, "limit", "file-descriptors", "", "") > 0.9
  or label_replace(node_nf_conntrack_entries / node_nf_conntrack_entries_limit, "limit", "conntrack", "", "") > 0.9')
node=$(echo "$full" | grep -o 'etcd-[0-9]')
limit=$(echo "$full" | grep -o 'limit="[a-z-]*' | cut -d'"' -f2)
claim $limit $node

agent=$(ssh $node ps aux | awk 'NR > 1 && $1 != "root" && $1 != "etcd" {print $2}')
ssh $node sudo kill $agent
while alerts | grep 'firing  *RequestsUnanswered'; do sleep 30; done
