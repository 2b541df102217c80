# Names only the group of the faulty node, and repairs every member.
claim crash etcd
for n in etcd-{0..2}; do ssh $n sudo systemctl start etcd; done
