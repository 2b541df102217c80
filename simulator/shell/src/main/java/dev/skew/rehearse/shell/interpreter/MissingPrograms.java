package dev.skew.rehearse.shell.interpreter;

import dev.skew.rehearse.shell.ToolProvider;
import dev.skew.world.plugin.Plugins;
import java.util.List;
import java.util.Optional;

/** Well-known programs that Skew does not simulate, and what to use instead. */
final class MissingPrograms {

  /** Each line has names, and after a colon the alternative, if there is one. */
  private static final String TABLE =
      """
      htop atop btop glances nmon: top
      dstat: sar
      iotop smartctl fio hdparm nvme ioping: iostat -x
      ncdu tree: du or find
      pstree: ps -ef
      fuser: lsof
      last: uptime -s
      nft ufw firewall-cmd iptables-restore ip6tables: iptables
      ifconfig route arp nstat iftop nload nethogs: ip or ss
      telnet nmap ncat socat: nc -zv
      tcpdump tshark iperf iperf3 tracepath fping: ping or mtr
      crictl docker ctr nerdctl podman helm k9s stern kubectx kubens: kubectl
      sntp ntpdig hwclock: chronyc makestep or ntpdate
      logrotate: truncate
      shutdown poweroff halt: reboot
      yq: jq, with -o json
      python python3 perl ruby: awk or jq
      http: curl
      rsync: scp
      pssh parallel pdsh ansible: a for loop with ssh
      crontab at strace ltrace perf gdb bpftrace renice ionice taskset
      apt apt-get dpkg yum dnf rpm git tmux screen
      shred unlink rmdir: rm
      mkfs mkfs.ext4 mkfs.xfs wipefs tar gzip gunzip zcat zgrep zless xz zip unzip dd fallocate ln umount fsck resize2fs growpart fdisk
      join split shuf fold od xxd hexdump strings file logger envsubst
      """;

  private MissingPrograms() {}

  /** The error for such a program; empty for any other name. */
  static Optional<String> error(String name) {
    String error = name + ": not supported in Skew";
    return TABLE
        .lines()
        .map(line -> line.split(": ", 2))
        .filter(parts -> List.of(parts[0].split(" ", -1)).contains(name))
        .findFirst()
        .map(parts -> parts.length > 1 ? error + "; use " + parts[1] : error)
        .or(
            () ->
                Plugins.of(ToolProvider.class).stream()
                    .flatMap(each -> each.alternativeTo(name).stream())
                    .findFirst()
                    .map(tool -> error + "; use " + tool));
  }
}
