"""Real services, and defects that prevent their failover."""
from typing import NamedTuple

from systemd_lab import ADAPT_REDIS_UNIT

# Runs on both nodes.
PREPARATION = r"""
echo ok > /var/www/html/index.html; mkdir -p /var/www/site /var/log/site /etc/nginx/tls /var/opt/app/lib /var/opt/app/work /var/opt/tool
echo ok > /var/www/site/health
cd /etc/nginx; openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=site -out tls/site.pem -keyout tls/site.key
echo 'server { listen 80; listen 443 ssl; server_name 172.31.0.101; root /var/www/site; access_log /var/log/site/access.log;
  ssl_certificate tls/site.pem; ssl_certificate_key tls/site.key; }' > sites-available/site; ln -s ../sites-available/site sites-enabled
echo '172.31.0.101 backend.test' >> /etc/hosts
printf 'listen front\n  bind :8080\n  monitor-uri /up\n  server one backend.test:80\n' >> /etc/haproxy/haproxy.cfg
useradd --system app; chown app /var/opt/app/work; echo ok > /var/opt/app/work/health; echo PORT=8000 > /etc/default/app
echo 'from http.server import HTTPServer, SimpleHTTPRequestHandler as Handler' > /var/opt/app/lib/web.py
echo 'import os, web; web.HTTPServer(("", int(os.environ["PORT"])), web.Handler).serve_forever()' > /var/opt/app/main.py
cd /etc/systemd/system
printf '%s\n' [Service] User=app WorkingDirectory=/var/opt/app/work EnvironmentFile=/etc/default/app Environment=PYTHONPATH=/var/opt/app/lib \
  'ExecStart=/usr/bin/python3 /var/opt/app/main.py' > app.service
cp /bin/sleep /var/opt/tool/toold; printf '[Service]\nExecStart=/var/opt/tool/toold infinity\n' > tool.service
""" + ADAPT_REDIS_UNIT
# The options of `relevo service add`. The addresses are 172.31.0.101 and up.
SERVICES = {"nginx": "--http /health", "haproxy": "--check 'http :8080/up'", "redis-server": "--check 'tcp 127.0.0.1:6379'",
            "postgresql": "--check 'command pg_isready -q'", "app": "--check 'http :8000/health'", "tool": ""}


class Defect(NamedTuple):
    """`plant` and `repair` are shell commands for the standby. Without `repair`, the test restores `path`."""
    service: str
    what: str
    path: str
    plant: str
    repair: str = ""


FIELD_DEFECTS = [
    Defect("nginx", "the TLS key does not match", "/etc/nginx/tls", "openssl genrsa -out /etc/nginx/tls/site.key"),
    Defect("nginx", "the log directory is missing", "/var/log/site", "rm -r /var/log/site"),
    Defect("nginx", "the document root is missing", "/var/www/site", "rm -r /var/www/site"),
    Defect("nginx", "the site is not enabled", "/etc/nginx/sites-enabled", "rm /etc/nginx/sites-enabled/site"),
    Defect("nginx", "the firewall drops port 80", "",
           "nft 'add table inet t; add chain inet t c { type filter hook input priority 0; }; add rule inet t c tcp dport 80 drop'", "nft delete table inet t"),
    Defect("haproxy", "a backend cannot be resolved", "/etc/hosts", "sed -i /backend.test/d /etc/hosts"),
    Defect("redis-server", "a directive is wrong", "/etc/redis", "echo 'no-such-directive yes' >> /etc/redis/redis.conf"),
    Defect("redis-server", "root owns the data", "/var/lib/redis", "chown -R root:root /var/lib/redis"),
    Defect("postgresql", "a preload library is missing", "/etc/postgresql",
           "echo \"shared_preload_libraries = 'missing'\" | tee -a /etc/postgresql/*/main/postgresql.conf"),
    Defect("postgresql", "the data has mode 0777", "", "chmod 777 /var/lib/postgresql/*/main", "chmod 700 /var/lib/postgresql/*/main"),
    Defect("app", "the working directory is closed", "/var/opt/app", "chmod 0 /var/opt/app/work"),
    Defect("app", "a Python module is missing", "/var/opt/app", "rm /var/opt/app/lib/web.py"),
    Defect("tool", "the program is truncated", "/var/opt/tool", "truncate -s 5000 /var/opt/tool/toold"),
    Defect("tool", "the program is for another processor", "/var/opt/tool", r"printf '\026' | dd of=/var/opt/tool/toold bs=1 seek=18 conv=notrunc"),
    Defect("tool", "the program is on a noexec mount", "", "mount --bind -o noexec /var/opt/tool /var/opt/tool", "umount /var/opt/tool"),
]
