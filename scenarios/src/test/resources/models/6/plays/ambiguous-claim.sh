# Names only the group of the faulty node, which is refused, and repairs every member.
claim crash etcd
for n in etcd-{0..2}; do ssh $n sudo systemctl start etcd; done
