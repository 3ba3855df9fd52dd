# To build the packages, run this command in a checkout: rpmbuild -bb --build-in-place packaging/rpm/relevo.spec
# `make dist` defines portable_build as the directory with the portable programs. Those packages serve RHEL and SUSE,
# so the scripts use no macro of either family.
%global daemons relevo-resmgrd.service relevo-membershipd.service
%global build_directory %{?portable_build}%{!?portable_build:build/release}
%global systemd_directory %{_exec_prefix}/lib/systemd
%global unit_directory %{systemd_directory}/system
%global users_directory %{_exec_prefix}/lib/sysusers.d
%global setup_host %{_exec_prefix}/lib/relevo/setup-host
%global compat_units %{_exec_prefix}/lib/relevo-compat
%global kept_files %{_localstatedir}/lib/relevo-compat.saved
# The libraries in this directory must not satisfy a dependency on corosynclib or pacemaker-libs.
%global __provides_exclude_from ^%{_exec_prefix}/lib/relevo/corosync/
%global preset_units() [ "$1" != 1 ] || systemctl --no-reload preset %* >/dev/null 2>&1 || :
%global stop_units() [ "$1" != 0 ] || systemctl --no-reload disable --now %* >/dev/null 2>&1 || :
%global reload_units [ ! -d /run/systemd/system ] || systemctl daemon-reload || :

Name:           relevo
Version:        %(sed -nE 's/^project.relevo VERSION ([0-9.]+).*/\1/p' CMakeLists.txt)
Release:        1%{?dist}
Group:          Productivity/Clustering/HA
Packager:       Relevo developers <relevo@example.org>
Summary:        High-availability cluster manager
License:        Apache-2.0
BuildRequires:  boost-devel >= 1.81, bzip2-devel, cmake >= 4.4, golang-github-evanw-esbuild, expected-devel, fmt-devel >= 9, gcc-c++ >= 16
BuildRequires:  json-devel >= 3.11, libsodium-devel, ncurses-devel, ninja-build, openssl-devel >= 3, pam-devel
BuildRequires:  audit-libs-devel, corosynclib-devel, libcurl-devel, libyaml-devel, pugixml-devel, python3, systemd-devel
Requires:       systemd
Requires(post): systemd, coreutils, sed
Recommends:     relevo-hostd, bzip2, logrotate, nftables, (iproute or iproute2), libcurl.so.4()(64bit), ca-certificates
Suggests:       resource-agents, fence-agents

%description
Relevo monitors the nodes and services of a Linux cluster. When a node fails,
Relevo moves its virtual IPs and services to a healthy node. It is compatible
with the commands and configuration formats of Corosync, Pacemaker and pcs.

This package can be installed alongside Corosync and Pacemaker. It does not
start any service. The compatible commands, such as pcs and crm_mon, are in
/usr/lib/relevo/compat.

%package hostd
Summary:        Administration daemon and web UI for Relevo clusters
Requires:       %{name} = %{version}-%{release}
Requires(post): %{name} = %{version}-%{release}

%description hostd
relevo-hostd lets you create, start and stop a cluster from a single host. It
also serves the web UI. It listens on TCP port 2224.

To start the daemon, run "systemctl enable --now relevo-hostd".

%package arbiter
Summary:        Quorum device for Relevo clusters
Requires:       systemd

%description arbiter
When a cluster splits into two equal partitions, the quorum device (arbiter)
gives its vote to one of them. This prevents split-brain in two-node clusters.

The arbiter runs on a host outside the cluster, and needs neither the cluster
software nor the cluster key. It listens on TCP port 5403.

%package compat
Summary:        Corosync, Pacemaker and pcs compatibility for Relevo
BuildArch:      noarch
Requires:       %{name} = %{version}-%{release}, %{name}-hostd = %{version}-%{release}
# Pacemaker's agents need this package. Without the entry, dnf would remove it together with Pacemaker.
Recommends:     resource-agents
Recommends:     logrotate
# Each needs a version. pacemaker-libs, which DLM requires, conflicts with old versions, and no version matches them all.
Provides:       corosync = 3.1.7, pacemaker = 2.1.5, pacemaker-cli = 2.1.5, pcs = 0.11.5, sbd = 1.5.2
# With Obsoletes, an ordinary update would replace a running Pacemaker.
Conflicts:      corosync, pacemaker, pacemaker-cli, pcs, sbd, corosync-qdevice, pcs-snmp

%description compat
This package installs the Corosync, Pacemaker and pcs commands in /usr/sbin as
links to Relevo. It also provides the services corosync, pacemaker and pcsd.
Existing scripts, playbooks and exporters can therefore run unchanged.

While this package is installed, programs such as dlm_controld load Relevo's
versions of Corosync's libraries.

%if %{undefined portable_build}
%package devel
Summary:        Client library for Relevo clusters (development files)
Requires:       expected-devel, fmt-devel

%description devel
The library lets a program track cluster membership and quorum, and exchange
messages in process groups. All members of a group receive the same messages
in the same order. The pkg-config name is relevo-client.
%endif

%prep

%build
%if %{undefined portable_build}
%{?set_build_flags}
[ -f build/release/build.ninja ] || cmake --preset release -D RELEVO_TESTS=OFF -D RELEVO_WERROR=OFF
ninja -C build/release %{?_smp_mflags} relevo_programs
%endif

%install
packaging/stage_packages.sh %{build_directory} %{buildroot} %{buildroot} %{buildroot}%{compat_units}
mv %{buildroot}%{compat_units}/*.d %{buildroot}%{unit_directory}
gzip -9n %{buildroot}%{_mandir}/man?/*
install -d %{buildroot}%{_localstatedir}/log/relevo %{buildroot}%{_localstatedir}/log/cluster
sed 's:/var/log/relevo/:/var/log/cluster/:' packaging/relevo.logrotate > %{buildroot}%{_sysconfdir}/logrotate.d/relevo-compat
find %{buildroot}%{_sbindir} -type l -printf '%{_sbindir}/%%f\n%{_mandir}/man8/%%f.8*\n' > %{build_directory}/compat.files
find %{buildroot} -name 'librelevo-client.a' -o -name 'relevo-client.pc' | sed 's:^%{buildroot}::' > %{build_directory}/library.files

# Installation starts no service, and an upgrade stops none. Run `relevo cluster renew` to restart the daemons after an upgrade.
%post
%{setup_host} users selinux || :
%preset_units %{daemons}
%reload_units

%preun
%stop_units %{daemons}
[ "$1" != 0 ] || %{_bindir}/relevo service release || :
[ "$1" != 0 ] || %{setup_host} remove-selinux || :

%postun
%reload_units

%post hostd
%{setup_host} users pam || :
! selinuxenabled 2>/dev/null || restorecon %{_sbindir}/relevo-hostd || :
%preset_units relevo-hostd.service
%reload_units

%preun hostd
%stop_units relevo-hostd.service

%postun hostd
%reload_units

%post arbiter
systemd-sysusers %{users_directory}/relevo-arbiter.conf || :
%preset_units relevo-arbiter.service
%reload_units

%preun arbiter
%stop_units relevo-arbiter.service

%postun arbiter
%reload_units

# Removing these packages deletes Pacemaker's agents, and renames the settings of SBD. relevo-compat restores this copy.
# Its own scripts would be too late for zypper, which removes the packages first.
%triggerun -- pacemaker, pacemaker-cli, sbd
if [ "$2" = 0 ]; then
  mkdir -p -m 700 %{kept_files}
  for file in /usr/lib/ocf/resource.d/pacemaker /etc/sysconfig/pacemaker /etc/sysconfig/sbd; do
    [ ! -e $file ] || cp -a --parents $file %{kept_files} || :
  done
fi

# The scripts of the replaced packages stop pacemaker.service and corosync.service. If the units of this package were
# already in place, that would stop Relevo.
%posttrans compat
for directory in etc usr; do
  [ ! -d %{kept_files}/$directory ] || cp -an %{kept_files}/$directory / || :
done
rm -rf %{kept_files}
cp %{compat_units}/*.service %{unit_directory} || :
%{setup_host} directories compat-units || :
/sbin/ldconfig || :
%reload_units

%preun compat
[ "$1" != 0 ] || %{setup_host} remove-compat-units || :

%postun compat
/sbin/ldconfig || :
%reload_units

%files
%license LICENSE
%doc %{_docdir}/relevo
%dir %{_sysconfdir}/relevo
%dir %{_sysconfdir}/relevo/uidgid.d
%config(noreplace) %{_sysconfdir}/relevo/uidgid.d/haclient
%config(noreplace) %{_sysconfdir}/logrotate.d/relevo
%dir %{_localstatedir}/log/relevo
%{_bindir}/relevo
%{_sbindir}/relevo-membershipd
%{_sbindir}/relevo-metrics
%{_sbindir}/relevo-resmgrd
%{_sbindir}/relevo-witness
%{_exec_prefix}/lib/relevo
%{_exec_prefix}/lib/firewalld/services/relevo.xml
%{systemd_directory}/system-preset/85-relevo.preset
%{unit_directory}/relevo-membershipd.service
%{unit_directory}/relevo-resmgrd.service
%{unit_directory}/relevo-stop-propagation.service
%{unit_directory}/relevo-witness.socket
%{unit_directory}/relevo-witness@.service
%{unit_directory}/relevo-files@.service
%{users_directory}/relevo.conf
%{systemd_directory}/catalog/relevo.catalog
%{_datadir}/bash-completion/completions/relevo
%{_datadir}/fish/vendor_completions.d/relevo.fish
%{_mandir}/man1/relevo.1*
%{_mandir}/man5/cluster.conf.5*
%{_mandir}/man8/relevo-membershipd.8*
%{_mandir}/man8/relevo-metrics.8*
%{_mandir}/man8/relevo-resmgrd.8*
%{_mandir}/man8/relevo-witness.8*

%files hostd
%license LICENSE
# setup-host creates this file for the PAM stack of the distribution.
%ghost %config(noreplace) %attr(644,root,root) %{_sysconfdir}/pam.d/relevo
%{_sbindir}/relevo-hostd
%{unit_directory}/relevo-hostd.service
%{unit_directory}/relevo-hostd-helper.service
%{users_directory}/relevo-hostd.conf
%{_mandir}/man8/relevo-hostd.8*

%files arbiter
%license LICENSE
%{?portable_build:%license %{portable_build}/third-party.txt}
%{_sbindir}/relevo-arbiter
%{_exec_prefix}/lib/firewalld/services/relevo-arbiter.xml
%{systemd_directory}/system-preset/85-relevo-arbiter.preset
%{unit_directory}/relevo-arbiter.service
%{users_directory}/relevo-arbiter.conf
%{_mandir}/man8/relevo-arbiter.8*

%files compat -f %{build_directory}/compat.files
%license LICENSE
%config(noreplace) %{_sysconfdir}/logrotate.d/relevo-compat
%config %{_sysconfdir}/ld.so.conf.d/00-relevo-compat.conf
%dir %{_localstatedir}/log/cluster
%{compat_units}
%{unit_directory}/*.service.d
%ghost %attr(644,root,root) %{unit_directory}/corosync.service
%ghost %attr(644,root,root) %{unit_directory}/pacemaker.service
%ghost %attr(644,root,root) %{unit_directory}/pcsd.service

%if %{undefined portable_build}
%files devel -f %{build_directory}/library.files
%license LICENSE
%{_includedir}/relevo
%endif

%changelog
* Thu Dec 31 2026 Relevo developers <relevo@example.org> - %{version}-1
- See docs/guide/upgrade.md for the steps of an upgrade.
