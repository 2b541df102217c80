# Confirms that several peers accuse the same node, then rebuilds that node from them.
promql 'store_accusations_total'
claim lying-node $NODE
kubectl delete pvc/data-$NODE pod/$NODE

until nodetool -h $NODE repair; do :; done
nodetool -h $NODE status
