# Runs `relevo run` on a control plane node of kubeadm. Copy this file to /etc/kubernetes/manifests/relevo.yaml.
# The directory /etc/relevo must contain run.yaml and authkey.
apiVersion: v1
kind: Pod
metadata:
  name: relevo
  namespace: kube-system
spec:
  hostNetwork: true
  priorityClassName: system-node-critical
  containers:
    - name: relevo
      image: localhost/relevo:0.5.0
      imagePullPolicy: Never
      securityContext:
        readOnlyRootFilesystem: true
        allowPrivilegeEscalation: false
        capabilities:
          drop: [ALL]
          add: [NET_ADMIN, NET_RAW]
      volumeMounts:
        - {name: config, mountPath: /etc/relevo, readOnly: true}
        - {name: state, mountPath: /var/lib/relevo-run}
  volumes:
    - name: config
      hostPath: {path: /etc/relevo, type: Directory}
    - name: state
      hostPath: {path: /var/lib/relevo-run, type: DirectoryOrCreate}
