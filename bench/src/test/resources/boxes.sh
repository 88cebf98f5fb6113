#!/bin/sh
# Emulates hosts ("boxes") for tests. Each is a network namespace on a shared bridge, with private mounts and an sshd.
#   boxes.sh start DIR COUNT   starts COUNT boxes
#   boxes.sh stop DIR          stops all boxes
#   boxes.sh cut DIR BOX       disconnects a box from the network
#   boxes.sh firewall DIR BOX PORTS   makes a box allow only replies, ssh, and a range of TCP and UDP ports
#   boxes.sh kill DIR BOX      kills all processes of a box
#   boxes.sh pids DIR BOX      prints the command lines of a box's processes, except sshd
#   boxes.sh link DIR DELAY_MS RATE QUEUE_BYTES LOSS_PERCENT
#                              connects boxes 1 and 2, as 10.79.0.N, by a second path with that one-way delay, tbf and random loss
#   boxes.sh on DIR BOX SCRIPT runs a script in the network namespace of a box
#   boxes.sh slurm DIR COUNT   starts a Slurm cluster on the running boxes
#   boxes.sh hurry DIR BOX     skips Slurm's delays after the failure of a box
#   boxes.sh drained DIR       succeeds if the Slurm queue is empty
# Box 0 is the user's host, where commands run: nsenter --net=/run/netns/NAME-0. NAME is the last part of DIR.
# $DIR/boxN.sh, if it exists, runs in the mount namespace of box N before its sshd starts.
# $DIR/jdk is the default JDK of the boxes.
# Each box has its own /tmp, which is $DIR/tmpN. DIR must be directly in /tmp.
set -eu
command=$1
export dir=$2
name=$(basename "$dir")

case $command in
    start)
        mkdir -p /run/sshd
        ssh-keygen -q -t ed25519 -N '' -f "$dir/key"
        ssh-keygen -q -t ed25519 -N '' -f "$dir/hostkey"
        ip netns add "$name-0"
        ip -n "$name-0" link set lo up
        ip -n "$name-0" link add br0 type bridge
        ip -n "$name-0" addr add 10.77.0.254/24 dev br0
        ip -n "$name-0" link set br0 up
        for box in $(seq "$3"); do
            ip netns add "$name-$box"
            ip -n "$name-0" link add "veth$box" type veth peer name eth0 netns "$name-$box"
            ip -n "$name-0" link set "veth$box" master br0 up
            ip -n "$name-$box" addr add "10.77.0.$box/24" dev eth0
            ip -n "$name-$box" link set eth0 up
            ip -n "$name-$box" link set lo up
            mkdir -p "$dir/box$box" "$dir/tmp$box/$name"
            cat >"$dir/sshd$box" <<EOF
ListenAddress 10.77.0.$box
HostKey $dir/hostkey
AuthorizedKeysFile $dir/key.pub
PidFile $dir/pid$box
StrictModes no
UsePAM no
SetEnv HOME=$dir/box$box JAVA_HOME=$dir/jdk "JAVA_TOOL_OPTIONS=-Djmh.ignoreLock=true -XX:TieredStopAtLevel=1"
EOF
            printf 'Host box%s\n HostName 10.77.0.%s\n' "$box" "$box" >>"$dir/config"
            [ -f "$dir/box$box.sh" ] || : >"$dir/box$box.sh"
            nsenter --net="/run/netns/$name-$box" unshare --mount --uts sh -ec \
                "mount -t sysfs none /sys; hostname box$box
                mount --bind '$dir' '$dir/tmp$box/$name'; mount --rbind '$dir/tmp$box' /tmp
                . '$dir/box$box.sh'; exec /usr/sbin/sshd -f '$dir/sshd$box'"
        done
        cat >>"$dir/config" <<EOF
Host *
 IdentityFile $dir/key
 IdentitiesOnly yes
 StrictHostKeyChecking no
 UserKnownHostsFile /dev/null
 LogLevel ERROR
EOF
        ;;
    link)
        # Box 0 is the bottleneck's router, so that no sender gets back pressure from a queue of its own.
        router="nsenter --net=/run/netns/$name-0"
        $router ip tuntap add near mode tap
        $router ip tuntap add far mode tap
        # A spinning benchmark must not delay the wire.
        $router chrt -f 10 vde_switch --daemon --hub --tap near --sock "$dir/vde" </dev/null
        until [ -S "$dir/vde/ctl" ]; do sleep 0.05; done
        $router setsid -f sh -c "sleep 3600 | chrt -f 10 wirefilter -v $dir/vde:tap://far -d $3" </dev/null >/dev/null 2>&1
        $router ip link set far up
        timeout 10 sh -c "until $router ip link show far | grep -q LOWER_UP; do sleep 0.05; done"
        $router ip link set far netns "$name-2" name eth1
        $router ip link add wire type veth peer name eth1 netns "$name-1"
        $router ip link add br1 type bridge
        for port in near wire; do
            $router ip link set $port master br1 up
            $router tc qdisc add dev $port root tbf rate "$4" burst 12k limit "$5"
        done
        $router ip link set br1 up
        for box in 1 2; do
            ip -n "$name-$box" addr add "10.79.0.$box/24" dev eth1
            ip -n "$name-$box" link set eth1 up
            [ "$6" = 0 ] || nsenter --net="/run/netns/$name-$box" nft "add table ip loss;
                add chain ip loss input { type filter hook input priority 0; };
                add rule ip loss input iifname eth1 numgen random mod 100 < $6 drop"
        done
        ;;
    on) exec nsenter --net="/run/netns/$name-$3" sh -ec "$4" ;;
    slurm)
        # Box 0 is the controller, and the others are compute nodes. The settings follow Slurm's guide for hosts without
        # systemd.
        mkdir -p "$dir/state" "$dir/munge" "$dir/logs"
        head -c 1024 /dev/urandom >"$dir/munge/key"
        chmod 0400 "$dir/munge/key"
        chmod 0755 "$dir" "$dir/munge"
        munged --force --key-file="$dir/munge/key" --socket="$dir/munge/socket" --pid-file="$dir/munge/pid" \
            --log-file="$dir/munge/log" --seed-file="$dir/munge/seed" --num-threads=2
        cat >"$dir/slurm.conf" <<EOF
ClusterName=boxes
SlurmctldHost=control(10.77.0.254)
SlurmUser=root
AuthType=auth/munge
AuthInfo=socket=$dir/munge/socket
CryptoType=crypto/munge
StateSaveLocation=$dir/state
SlurmctldPidFile=$dir/slurmctld.pid
SlurmctldLogFile=$dir/logs/slurmctld
SlurmdSpoolDir=$dir/spool-%n
SlurmdPidFile=$dir/slurmd-%n.pid
SlurmdLogFile=$dir/logs/%n
ProctrackType=proctrack/linuxproc
TaskPlugin=task/none
JobAcctGatherType=jobacct_gather/none
MpiDefault=none
ReturnToService=2
SchedulerParameters=sched_interval=1,batch_sched_delay=0,requeue_delay=1
KillWait=2
MessageTimeout=5
MaxArraySize=3
NodeName=box[1-$3] NodeAddr=10.77.0.[1-$3] CPUs=$(nproc) State=UNKNOWN
PartitionName=all Nodes=ALL Default=YES State=UP
EOF
        export SLURM_CONF="$dir/slurm.conf"
        nsenter --net="/run/netns/$name-0" unshare --uts sh -ec 'hostname control; exec slurmctld'
        for box in $(seq "$3"); do
            mkdir -p "$dir/spool-box$box"
            nsenter --net="/run/netns/$name-$box" unshare --uts sh -ec "hostname box$box; exec slurmd -N box$box"
        done
        ;;
    hurry)
        # Skips two delays: SlurmdTimeout for box $3 once its job has ended, and the start delay of a requeued job.
        export SLURM_CONF="$dir/slurm.conf"
        # slurmd refuses a job that is launched in the second of its requeue, because the job's credential counts as
        # revoked, and the job then ends for good. Either update can launch it, so both act on a state that is 2 s old.
        # The task IDs of %i keep an update from reaching the whole array.
        state=$(nsenter --net="/run/netns/$name-0" sinfo --noheader --nodes="box$3" --format=%T)
        pending=$(nsenter --net="/run/netns/$name-0" squeue --noheader --array --states=PENDING --format=%i)
        sleep 2
        case $state in
            *completing*) nsenter --net="/run/netns/$name-0" scontrol update "node=box$3" State=DOWN Reason=killed || true ;;
        esac
        for job in $pending; do
            nsenter --net="/run/netns/$name-0" scontrol update "job=$job" StartTime=now || true
        done
        ;;
    drained)
        jobs=$(SLURM_CONF="$dir/slurm.conf" nsenter --net="/run/netns/$name-0" squeue --noheader)
        [ -z "$jobs" ]
        ;;
    cut) ip -n "$name-0" link set "veth$3" down ;;
    firewall)
        nsenter --net="/run/netns/$name-$3" nft -f - <<EOF
table inet firewall {
    chain input {
        type filter hook input priority 0; policy drop;
        ct state established,related accept
        iif lo accept
        tcp dport { 22, $4 } accept
        udp dport $4 accept
    }
}
EOF
        ;;
    kill) ip netns pids "$name-$3" | xargs -r kill -9 || true ;;
    pids) ip netns pids "$name-$3" | xargs -r ps -o args= -p | grep -v sshd || true ;;
    stop)
        [ ! -f "$dir/munge/pid" ] || kill "$(cat "$dir/munge/pid")"
        for space in $(ip netns list | cut -d ' ' -f 1 | grep "^$name-"); do
            ip netns pids "$space" | xargs -r kill -9 || true
            ip netns delete "$space"
        done
        ;;
esac
