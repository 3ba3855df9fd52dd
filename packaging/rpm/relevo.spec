# To build the packages, run this command in a checkout: rpmbuild -bb --build-in-place packaging/rpm/relevo.spec
%global daemons relevo-resmgrd.service relevo-membershipd.service
%{!?_unitdir: %global _unitdir %{_exec_prefix}/lib/systemd/system}
%{!?_sysusersdir: %global _sysusersdir %{_exec_prefix}/lib/sysusers.d}

Name:           relevo
Version:        %(sed -nE 's/^project.relevo VERSION ([0-9.]+).*/\1/p' CMakeLists.txt)
Release:        1%{?dist}
Summary:        High-availability cluster manager
License:        Apache-2.0
BuildRequires:  boost-devel >= 1.81, bzip2-devel, cmake >= 3.25, golang-github-evanw-esbuild, expected-devel, fmt-devel >= 9, gcc-c++ >= 12
BuildRequires:  json-devel >= 3.11, libmnl-devel, libsodium-devel, ncurses-devel, ninja-build, openssl-devel >= 3, pam-devel
BuildRequires:  audit-libs-devel, libyaml-devel, pugixml-devel, python3, spdlog-devel, systemd-devel, systemd-rpm-macros
Requires:       logrotate, systemd
Recommends:     relevo-hostd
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

%package devel
Summary:        Client library for Relevo clusters (development files)
Requires:       expected-devel, fmt-devel

%description devel
The library lets a program track cluster membership and quorum, and exchange
messages in process groups. All members of a group receive the same messages
in the same order. The pkg-config name is relevo-client.

%prep

%build
%{?set_build_flags}
[ -f build/release/build.ninja ] || cmake --preset release -D RELEVO_TESTS=OFF -D RELEVO_WERROR=OFF
ninja -C build/release %{?_smp_mflags} relevo_programs

%install
DESTDIR=%{buildroot} cmake --install build/release --prefix %{_prefix}
install -D -m 644 packaging/haclient.uidgid %{buildroot}%{_sysconfdir}/relevo/uidgid.d/haclient
install -D -m 644 packaging/debian/relevo.logrotate %{buildroot}%{_sysconfdir}/logrotate.d/relevo
install -D -m 644 packaging/pam/fedora %{buildroot}%{_sysconfdir}/pam.d/relevo
install -d %{buildroot}%{_localstatedir}/log/relevo
sed -i 's:/etc/default/:/etc/sysconfig/:' %{buildroot}%{_unitdir}/relevo-arbiter.service
find %{buildroot} -name 'librelevo-client.a' -o -name 'relevo-client.pc' | sed 's:^%{buildroot}::' > build/release/library.files

# Installation starts no service, and an upgrade stops none. Run `pcs cluster renew` to restart the daemons after an upgrade.
%post
systemd-sysusers relevo.conf || :
%{?systemd_post:%systemd_post %{daemons}}

%preun
%{?systemd_preun:%systemd_preun %{daemons}}

%postun
%{?systemd_postun:%systemd_postun %{daemons}}

%post hostd
systemd-sysusers relevo-hostd.conf || :
%{?systemd_post:%systemd_post relevo-hostd.service}

%preun hostd
%{?systemd_preun:%systemd_preun relevo-hostd.service}

%postun hostd
%{?systemd_postun:%systemd_postun relevo-hostd.service}

%post arbiter
systemd-sysusers relevo-arbiter.conf || :
%{?systemd_post:%systemd_post relevo-arbiter.service}

%preun arbiter
%{?systemd_preun:%systemd_preun relevo-arbiter.service}

%postun arbiter
%{?systemd_postun:%systemd_postun relevo-arbiter.service}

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
%{_sbindir}/relevo-resmgrd
%{_exec_prefix}/lib/relevo
%{_unitdir}/relevo-membershipd.service
%{_unitdir}/relevo-resmgrd.service
%{_sysusersdir}/relevo.conf
%{_exec_prefix}/lib/systemd/catalog/relevo.catalog
%{_datadir}/bash-completion/completions/relevo
%{_datadir}/fish/vendor_completions.d/relevo.fish
%{_mandir}/man1/relevo.1*
%{_mandir}/man5/cluster.conf.5*
%{_mandir}/man8/relevo-membershipd.8*
%{_mandir}/man8/relevo-resmgrd.8*

%files hostd
%license LICENSE
%config(noreplace) %{_sysconfdir}/pam.d/relevo
%{_sbindir}/relevo-hostd
%{_unitdir}/relevo-hostd.service
%{_unitdir}/relevo-hostd-helper.service
%{_sysusersdir}/relevo-hostd.conf
%{_mandir}/man8/relevo-hostd.8*

%files arbiter
%license LICENSE
%{_sbindir}/relevo-arbiter
%{_unitdir}/relevo-arbiter.service
%{_sysusersdir}/relevo-arbiter.conf
%{_mandir}/man8/relevo-arbiter.8*

%files devel -f build/release/library.files
%license LICENSE
%{_includedir}/relevo
