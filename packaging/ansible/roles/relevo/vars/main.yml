# Internal variables, derived from those in defaults/main.yml.
relevo_path: "{{ relevo_prefix }}/lib/relevo/compat:/usr/sbin:/usr/bin:/sbin:/bin"
relevo_files: "{{ [relevo_package, relevo_package | regex_replace('relevo(?=_[^/]*$)', 'relevo-hostd')] | unique if relevo_package.endswith('.deb') else [] }}"
relevo_wanted: "{{ relevo_files | map('basename') | map('regex_replace', '^', '/var/cache/') | join(' ') or relevo_package ~ ' relevo-hostd' }}"
relevo_options: "{{ dict(ha_cluster_node_options | map(attribute='node_name') | zip(ha_cluster_node_options)) }}"
