# Installs Relevo on Debian 12 and creates a running cluster. The tasks are idempotent.
- name: Check whether Relevo is installed
  ansible.builtin.command: "{{ relevo_prefix }}/bin/relevo --version"
  register: relevo_found
  changed_when: false
  failed_when: false
  check_mode: false

- name: Install Relevo
  when: relevo_found.rc != 0
  block:
    - name: Copy the packages to the host
      ansible.builtin.copy:
        src: "{{ item }}"
        dest: /var/cache/
        mode: "0644"
      loop: "{{ relevo_files }}"

    - name: Install the packages
      ansible.builtin.shell: "apt-get install -y {{ relevo_wanted }} || { apt-get update && apt-get install -y {{ relevo_wanted }}; }"
      environment: {DEBIAN_FRONTEND: noninteractive}
      when: relevo_package | length > 0

    - name: Install make
      ansible.builtin.shell: apt-get update && apt-get install -y make
      args:
        creates: /usr/bin/make
      environment: {DEBIAN_FRONTEND: noninteractive}
      when: relevo_package | length == 0

    - name: Build and install Relevo from source
      ansible.builtin.command: "make deps install PREFIX={{ relevo_prefix }}"
      args:
        chdir: "{{ relevo_checkout }}"
      when: relevo_package | length == 0

- name: Set the password of the hacluster user
  ansible.builtin.user:
    name: hacluster
    password: "{{ ha_cluster_hacluster_password | password_hash('sha512', (inventory_hostname | hash('sha256'))[:16]) }}"
  no_log: true

- name: Start and enable relevo-hostd
  ansible.builtin.service:
    name: relevo-hostd
    state: started
    enabled: true

- name: Create the cluster
  run_once: true
  environment: {PATH: "{{ relevo_path }}"}
  block:
    - name: Check whether the hosts are authenticated
      ansible.builtin.command: "pcs pcsd status {{ ansible_play_hosts | join(' ') }}"
      register: relevo_hosts
      changed_when: false
      failed_when: false
      check_mode: false

    - name: Authenticate the hosts to each other
      ansible.builtin.command: >-
        pcs host auth -u hacluster -p {{ ha_cluster_hacluster_password | quote }}
        {% for host in ansible_play_hosts %}{{ host }} addr={{ relevo_options[host].pcs_address | default(hostvars[host].relevo_address | default(hostvars[host].ansible_host | default(host))) }} {% endfor %}
      no_log: true
      when: relevo_hosts.rc != 0

    - name: Distribute the cluster configuration and key
      ansible.builtin.command: >-
        pcs cluster setup {{ ha_cluster_cluster_name }}
        {% for host in ansible_play_hosts %}{{ host }} {% for address in relevo_options[host].corosync_addresses | default([]) %}addr={{ address }} {% endfor %}{% endfor %}
      args:
        creates: /etc/corosync/corosync.conf
      register: relevo_setup

- name: Install the provided cluster key
  ansible.builtin.copy:
    src: "{{ ha_cluster_corosync_key_src }}"
    dest: /etc/corosync/authkey
    mode: "0400"
  no_log: true
  when: relevo_setup is changed and ha_cluster_corosync_key_src

- name: Start and enable the cluster services
  ansible.builtin.service:
    name: "{{ item }}"
    state: started
    enabled: true
  loop: [relevo-membershipd, relevo-resmgrd]

- name: Configure the cluster resources
  run_once: true
  environment: {PATH: "{{ relevo_path }}"}
  block:
    - name: Wait for quorum
      ansible.builtin.command: crm_node --quorum
      register: relevo_quorum
      until: relevo_quorum.stdout | trim == "1"
      retries: 60
      delay: 1
      changed_when: false
      check_mode: false

    - name: Apply the properties, resources and constraints
      relevo_configuration:
        node_options: "{{ ha_cluster_node_options }}"
        cluster_properties: "{{ ha_cluster_cluster_properties }}"
        resource_primitives: "{{ ha_cluster_resource_primitives }}"
        resource_groups: "{{ ha_cluster_resource_groups }}"
        resource_clones: "{{ ha_cluster_resource_clones }}"
        constraints_location: "{{ ha_cluster_constraints_location }}"
        constraints_colocation: "{{ ha_cluster_constraints_colocation }}"
        constraints_order: "{{ ha_cluster_constraints_order }}"
        keep_others: "{{ relevo_keep_others }}"
      diff: true
