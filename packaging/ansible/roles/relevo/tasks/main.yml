# From a bare Debian 12 to a running cluster. A second run changes nothing.
- name: Look whether Relevo is installed
  ansible.builtin.command: "{{ relevo_prefix }}/bin/relevo --version"
  register: relevo_found
  changed_when: false
  failed_when: false
  check_mode: false

- name: Install Relevo
  when: relevo_found.rc != 0
  block:
    - name: Bring the packages
      ansible.builtin.copy:
        src: "{{ item }}"
        dest: /var/cache/
        mode: "0644"
      loop: "{{ relevo_files }}"

    - name: Install the packages
      ansible.builtin.shell: "apt-get install -y {{ relevo_wanted }} || { apt-get update && apt-get install -y {{ relevo_wanted }}; }"
      environment: {DEBIAN_FRONTEND: noninteractive}
      when: relevo_package | length > 0

    - name: Build and install it from the checkout
      ansible.builtin.command: "make deps install PREFIX={{ relevo_prefix }}"
      args:
        chdir: "{{ relevo_checkout }}"
      when: relevo_package | length == 0

- name: Give the administrator a password
  ansible.builtin.user:
    name: hacluster
    password: "{{ ha_cluster_hacluster_password | password_hash('sha512', (inventory_hostname | hash('sha256'))[:16]) }}"
  no_log: true

- name: Run the administration daemon
  ansible.builtin.service:
    name: relevo-hostd
    state: started
    enabled: true

- name: Make the cluster
  run_once: true
  environment: {PATH: "{{ relevo_path }}"}
  block:
    - name: Ask whether the hosts know each other
      ansible.builtin.command: "pcs pcsd status {{ ansible_play_hosts | join(' ') }}"
      register: relevo_hosts
      changed_when: false
      failed_when: false
      check_mode: false

    - name: Let the hosts know each other
      ansible.builtin.command: >-
        pcs host auth -u hacluster -p {{ ha_cluster_hacluster_password | quote }}
        {% for host in ansible_play_hosts %}{{ host }} addr={{ relevo_options[host].pcs_address | default(hostvars[host].relevo_address | default(hostvars[host].ansible_host | default(host))) }} {% endfor %}
      no_log: true
      when: relevo_hosts.rc != 0

    - name: Give all hosts the same configuration and key
      ansible.builtin.command: >-
        pcs cluster setup {{ ha_cluster_cluster_name }}
        {% for host in ansible_play_hosts %}{{ host }} {% for address in relevo_options[host].corosync_addresses | default([]) %}addr={{ address }} {% endfor %}{% endfor %}
      args:
        creates: /etc/corosync/corosync.conf
      register: relevo_setup

- name: Give them a key of yours
  ansible.builtin.copy:
    src: "{{ ha_cluster_corosync_key_src }}"
    dest: /etc/corosync/authkey
    mode: "0400"
  no_log: true
  when: relevo_setup is changed and ha_cluster_corosync_key_src

- name: Run the cluster, now and after each boot
  ansible.builtin.service:
    name: "{{ item }}"
    state: started
    enabled: true
  loop: [relevo-membershipd, relevo-resmgrd]

- name: Configure what runs on it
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

    - name: Show the plan, and make one change of all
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
