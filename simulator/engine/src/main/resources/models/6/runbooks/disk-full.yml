runbook: disk-full
symptom: a filesystem has run out of space or inodes
alerts: [HostDiskFull, HostInodesLow, HostDiskFilling]
contact: Infrastructure
escalation: "@infra-oncall"
steps:
- do: Check both space and inodes, on every host that alerts
  why: If the page names no host, query node_filesystem_avail_bytes and node_filesystem_files_free. Either one causes "no space left on device". In a drill, claim disk-full or inodes.
  run: ssh $NODE 'df -h; df -i'
  done: { typed: df - }
- do: Find what uses them
  why: For inodes, use du --inodes.
  run: ssh $NODE 'sudo du -ah /var | sort -h | tail'
  done: { typed: du - }
- do: Find the writer
  run: ssh $NODE sudo lsof $FILE
  done: { typed: lsof }
- do: Stop the writer, if there is one
  why: A deleted file keeps its space while it is open.
  run: ssh $NODE sudo kill $PID
  done: { typed: kill }
- do: Delete the files
  why: Never delete the server's own data.
  run: ssh $NODE sudo rm -r $FILE
  done: { typed: rm }
- do: Verify that the server is running again
  run: ssh $NODE systemctl status $UNIT
  done: { typed: systemctl status }
