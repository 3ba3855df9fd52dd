# Installs a name server that resolves www.example.com to the virtual IP.
- name: Install dnsmasq
  ansible.builtin.shell: apt-get update && apt-get install -y dnsmasq
  args:
    creates: /lib/systemd/system/dnsmasq.service
  environment: {DEBIAN_FRONTEND: noninteractive}

- name: Configure the DNS records
  ansible.builtin.copy:
    dest: /etc/dnsmasq.d/example.conf
    mode: "0644"
    content: |
      domain=example.com
      address=/www.example.com/{{ virtual_ip }}
      {% for host in groups['nodes'] %}
      address=/{{ host }}/{{ hostvars[host].relevo_address }}
      {% endfor %}
  register: names

- name: Start and enable dnsmasq
  ansible.builtin.service:
    name: dnsmasq
    state: "{{ 'restarted' if names.changed else 'started' }}"
    enabled: true
