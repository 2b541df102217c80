runbook: full-volume
symptom: a persistent volume is running out of space or inodes
alerts: [VolumeAlmostFull]
contact: Infrastructure
steps:
- do: Find the claim and its size
  why: A volume with free space can still be out of inodes.
  run: promql 'kubelet_volume_stats_inodes_free < 1000 or kubelet_volume_stats_available_bytes'; kubectl get pvc
  done: { typed: pvc }
- do: Expand the claim
  why: This adds both space and inodes. Deleting the claim would lose its data.
  run: kubectl patch pvc $CLAIM -p "{\"spec\":{\"resources\":{\"requests\":{\"storage\":\"$SIZE\"}}}}"
  done: { did: chaos kube patch }
- do: Verify that its pod is ready
  why: If it is in CrashLoopBackOff, delete it to skip a wait of up to five minutes.
  run: kubectl get pods
  done:
    typed: get pods
    promql: absent(ALERTS{alertname="VolumeAlmostFull"})
