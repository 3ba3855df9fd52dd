# Runs `relevo run` on a control plane node of kubeadm. Copy this file to /etc/kubernetes/manifests/relevo.yaml.
# The directory /etc/relevo must contain run.yaml and authkey.
apiVersion: v1
kind: Pod
metadata:
  name: relevo
  namespace: kube-system
spec:
  hostNetwork: true
  # Enable this line if run.yaml has a `process` check.
  # hostPID: true
  priorityClassName: system-node-critical
  containers:
    - name: relevo
      image: localhost/relevo:0.5.0
      imagePullPolicy: Never
      # Without a request, a busy control plane delays the heartbeats, and two nodes can hold an address. Set no limit.
      resources:
        requests: {cpu: 100m}
      securityContext:
        readOnlyRootFilesystem: true
        allowPrivilegeEscalation: false
        capabilities:
          drop: [ALL]
          add: [NET_ADMIN, NET_RAW, SYS_NICE, IPC_LOCK]
      volumeMounts:
        - {name: config, mountPath: /etc/relevo, readOnly: true}
        - {name: state, mountPath: /var/lib/relevo-run}
  volumes:
    - name: config
      hostPath: {path: /etc/relevo, type: Directory}
    - name: state
      hostPath: {path: /var/lib/relevo-run, type: DirectoryOrCreate}
