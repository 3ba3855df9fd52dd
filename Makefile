# Entry points for building, testing and installing Relevo. CMake does the work. `make help` lists the targets.
# BUILD has the optimized programs, which are installed and packaged.
BUILD := build/release
BIN := $(BUILD)/bin
# The preset of `make demo`, `make test` and `make quick`. The preset "quick" compiles in half the time of "release".
PRESET ?= quick
LEVEL ?= user
JOBS ?= $(shell nproc)
NINJA ?= ninja
export NINJA_STATUS ?= [%f of %t steps, %e s] $()
# If ccache is installed, all checkouts on this machine share its results.
export CCACHE_BASEDIR := $(CURDIR)
export CCACHE_NOHASHDIR ?= 1
export CCACHE_PCH_EXTSUM ?= 1
export CCACHE_SLOPPINESS ?= locale,pch_defines,time_macros
export CCACHE_IGNOREOPTIONS ?= --param=ggc-*

# For `make dist` and `make repo`.
ARCHITECTURES ?= amd64 arm64
REPOSITORY ?= build/repo

PREFIX ?= /usr/local
override PREFIX := $(abspath $(PREFIX))

# The groups of packaging/dependencies.txt that each deps target installs.
GROUPS_deps := build lab
GROUPS_deps-build := $(GROUPS_deps)
GROUPS_deps-tests := $(GROUPS_deps) tests
GROUPS_deps-deb := build deb
GROUPS_deps-dist := build deb dist arm64 repo
GROUPS_deps-optional := deb optional
GROUPS_deps-services := $(GROUPS_deps-tests) services
GROUPS_deps-lint := lint
GROUPS_deps-fuzz := fuzz
GROUPS_deps-peers := peers
GROUPS_deps-platforms := platforms
GROUPS_deps-search := $(GROUPS_deps-tests) optional fuzz
GROUPS_deps-soak := $(GROUPS_deps-services) deb dist arm64 repo optional peers fuzz guests platforms
DEPS_TARGETS := deps deps-build deps-tests deps-deb deps-dist deps-optional deps-lint deps-fuzz deps-peers deps-platforms \
  deps-services deps-search deps-soak
DEPENDENCIES := packaging/dependencies.sh

# Each takes a preset and its build directory.
# A directory from CMake 3, or from a failed attempt, would keep its old compiler, so it is configured from scratch.
is_configured = { [ -f $(2)/build.ninja ] && ! grep -q '^CMAKE_CACHE_MAJOR_VERSION:INTERNAL=3' $(2)/CMakeCache.txt; }
run_cmake = { packaging/toolchain.sh check && \
  cmake $$($(is_configured) || echo --fresh) --log-level=WARNING --preset $(1) -B $(2) -D RELEVO_TESTS=$(3); }
configure = $(is_configured) || $(call run_cmake,$(1),$(2),OFF)
configure_with_tests = { $(is_configured) && grep -q '^RELEVO_TESTS:BOOL=ON' $(2)/CMakeCache.txt; } || $(call run_cmake,$(1),$(2),ON)
CONFIGURE = $(call configure,release,$(BUILD))
CONFIGURE_WITH_TESTS = $(call configure_with_tests,release,$(BUILD))
RUN_TESTS = python3 -B tests/support/run_tests.py --jobs $(JOBS) $(if $(LABS),--labs $(LABS)) \
  $(if $(ALLOWED_SKIPS),--allowed-skips $(ALLOWED_SKIPS))

.PHONY: all build programs demo test quick soak soak-list soak-record search test-list test-services test-sanitizers build-sanitizers check-platforms install \
  uninstall deb dist repo chaos web-packages web-check bench lint format verify clean help check-deps check-node deps-moto deps-witness deps-kubelet $(DEPS_TARGETS)

all: build

$(DEPS_TARGETS):
	@$(DEPENDENCIES) install $@ $(GROUPS_$@)

# The test of the AWS hook needs the simulator moto, which Debian 12 does not have.
deps-moto:
	@command -v moto_server >/dev/null || [ -x build/moto/bin/moto_server ] || { \
	  command -v micromamba >/dev/null || { echo "Cannot install moto: micromamba is missing. Install micromamba, or the package python3-moto." >&2; exit 1; }; \
	  micromamba create --yes --quiet --prefix $(CURDIR)/build/moto --override-channels --channel conda-forge moto=5; }

# The tests of the witness need MinIO and Azurite, which Debian does not have.
WITNESS_SERVERS = $(or $(XDG_CACHE_HOME),$(HOME)/.cache)/relevo-tests/witness-servers
deps-witness: check-node
	@"$(WITNESS_SERVERS)/bin/minio" --version >/dev/null 2>&1 || { \
	  command -v micromamba >/dev/null || { echo "Cannot install MinIO and Azurite: micromamba is missing. Install micromamba, or put minio and azurite-blob in PATH." >&2; exit 1; }; \
	  micromamba create --yes --quiet --prefix "$(WITNESS_SERVERS)" --override-channels --channel conda-forge minio-server=2025; }
	@[ -x "$(WITNESS_SERVERS)/bin/azurite-blob" ] || \
	  npm install --global --ignore-scripts --loglevel=error --no-audit --no-fund --prefix "$(WITNESS_SERVERS)" azurite@3.38

# The test of the static pod needs a kubelet, which Debian does not have.
KUBELET = $(or $(XDG_CACHE_HOME),$(HOME)/.cache)/relevo-tests/kubelet
deps-kubelet:
	@"$(KUBELET)/bin/kubelet" --version >/dev/null 2>&1 || { \
	  command -v micromamba >/dev/null || { echo "Cannot install the kubelet: micromamba is missing. Install micromamba, or put kubelet in PATH." >&2; exit 1; }; \
	  micromamba create --yes --quiet --prefix "$(KUBELET)" --override-channels --channel conda-forge kubernetes-node=1.34; }

# Only the tests use Node.js.
check-node:
	@[ "$$(node -p 'parseInt(process.versions.node)' 2>/dev/null)" -ge 26 ] 2>/dev/null && command -v npm >/dev/null || \
	  { echo "The tests of the web UI and of the witness need Node.js 26 or later, with npm. Install it, and try again." >&2; exit 1; }

check-deps:
	@$(DEPENDENCIES) check deps build

# Also builds the tests if Catch2 is installed.
build: check-deps
	@if [ -d tests ] && [ -d /usr/include/catch2 ]; then $(CONFIGURE_WITH_TESTS); else $(CONFIGURE); fi
	@$(NINJA) -C $(BUILD) -j$(JOBS)

# WITH_TESTS=1 also configures the tests, but does not build them.
programs: check-deps
	@$(if $(WITH_TESTS),$(CONFIGURE_WITH_TESTS),$(CONFIGURE))
	@$(NINJA) -C $(BUILD) -j$(JOBS) relevo_programs

# Builds only what the demonstration runs. `make test` reuses it.
demo: deps
	@$(call configure,$(PRESET),build/$(PRESET))
	@echo "Building the demonstration. The first build takes several minutes."
	@$(NINJA) -C build/$(PRESET) -j$(JOBS) relevo_demo
	@build/$(PRESET)/demo/bin/relevo demo

test: deps-tests
	@$(call configure_with_tests,$(PRESET),build/$(PRESET))
	@$(RUN_TESTS) build/$(PRESET) --level $(LEVEL) $(if $(ONLY),--only '$(ONLY)')

quick: check-deps
	@[ -n '$(T)' ] || { echo "Name the module to test, as in 'make quick T=controller' or 'make quick T=resmgr/cib'." >&2; exit 2; }
	@$(call configure_with_tests,$(PRESET),build/$(PRESET))
	@$(RUN_TESTS) build/$(PRESET) --module '$(T)'

test-list: check-deps
	@$(call configure_with_tests,$(PRESET),build/$(PRESET))
	@$(RUN_TESTS) build/$(PRESET) --list

SOAK = python3 -B tests/soak/soak.py $(BUILD) --jobs $(if $(SERIAL),0,$(JOBS)) $(if $(SET),--set '$(SET)') $(if $(ONLY),--only '$(ONLY)')
soak: deps-soak
	-@$(MAKE) --no-print-directory --keep-going web-packages deps-moto deps-witness deps-kubelet
	@$(CONFIGURE_WITH_TESTS)
	@$(NINJA) -C $(BUILD) -j$(JOBS)
	@$(SOAK) $(if $(RESTART),--restart) $(if $(KEEP_RESULTS),--keep)

soak-list: check-deps
	@$(CONFIGURE_WITH_TESTS)
	@$(NINJA) --quiet -C $(BUILD) build.ninja
	@$(SOAK) --list

soak-record:
	@python3 -B tests/soak/soak.py $(BUILD) --record

# The first command checks the arguments before anything is installed or built.
SEARCH = python3 -B tests/soak/search.py $(BUILD) --hours='$(or $(HOURS),1)' $(if $(ONLY),--only '$(ONLY)')
search:
	@$(SEARCH) --list >/dev/null
	@$(MAKE) --no-print-directory deps-search
	-@$(MAKE) --no-print-directory deps-witness
	@$(CONFIGURE_WITH_TESTS)
	@$(NINJA) -C $(BUILD) -j$(JOBS) relevo_programs relevo_sim_cluster check_plans
	@$(SEARCH)

# Runs each service through all faults. A test that is skipped counts as a failure.
SERVICE_TESTS := $(foreach name,paf pgsql galera redis,"databases/databases.py $(name)") "services/web.py --full" \
  services/debian_packages.py "services/local_data.py packages"
test-services: deps-services
	@$(CONFIGURE)
	@$(NINJA) -C $(BUILD) -j$(JOBS) relevo_programs
	@failed=; for test in $(SERVICE_TESTS); do \
	  echo "$$test" | grep -Eq '$(or $(ONLY),.)' || continue; \
	  echo "== $$test"; \
	  RELEVO_BIN=$(abspath $(BIN)) PYTHONPATH=tests/support python3 tests/system/$$test || failed="$$failed '$$test'"; \
	done; [ -z "$$failed" ] || { echo "These tests did not pass:$$failed" >&2; exit 1; }

SANITIZER_LABELS ?= unit pure_unit short_simulation
SANITIZER_TESTS = $(RUN_TESTS) build/asan --level ci $(addprefix --label ,$(SANITIZER_LABELS))
test-sanitizers: deps-tests
	@$(call configure_with_tests,asan,build/asan)
	@UBSAN_OPTIONS="$${UBSAN_OPTIONS:-print_stacktrace=1}" $(SANITIZER_TESTS)

build-sanitizers:
	@$(call configure_with_tests,asan,build/asan)
	@$(SANITIZER_TESTS) --build-only

check-platforms: deps-platforms
	@tests/platforms/run $(SUITES)

# The installed programs do not need the checkout. An existing PAM file is kept.
# If relevo-hostd.service was linked with `systemctl link`, the unit of its helper is linked too. So are the units that the two cluster daemons need.
install: programs
	@cmake --install $(BUILD) --prefix $(PREFIX) --strip >/dev/null
	@cp $(BUILD)/install_manifest.txt $(DESTDIR)$(PREFIX)/lib/relevo/
	@if [ -z "$(DESTDIR)" ] && [ "$$(id -u)" = 0 ]; then \
	  if [ /etc/systemd/system/relevo-hostd.service -ef $(PREFIX)/lib/systemd/system/relevo-hostd.service ]; then \
	    systemctl link $(PREFIX)/lib/systemd/system/relevo-hostd-helper.service; fi; \
	  if [ /etc/systemd/system/relevo-resmgrd.service -ef $(PREFIX)/lib/systemd/system/relevo-resmgrd.service ]; then \
	    systemctl link $(PREFIX)/lib/systemd/system/relevo-stop-propagation.service $(PREFIX)/lib/systemd/system/relevo-witness* \
	      $(PREFIX)/lib/systemd/system/relevo-files@.service; fi; \
	  $(PREFIX)/lib/relevo/setup-host; \
	fi
	@if [ -z "$(DESTDIR)" ] && dpkg-query -W -f='$${Status}' relevo 2>/dev/null | grep -q 'ok installed'; then \
	  echo "Warning: the package relevo is also installed, and removing it later stops the cluster. Run 'apt remove relevo' first."; fi
	@echo "Installed in $(DESTDIR)$(PREFIX). The manual is in $(PREFIX)/share/doc/relevo/guide."

# packaging/debian/control describes the packages. dpkg does not check the build dependencies, because GCC and CMake need not be packages.
deb:
	@$(DEPENDENCIES) check deps-deb $(GROUPS_deps-deb)
	@rm -rf $(BUILD)/deb && mkdir -p $(BUILD)/deb/relevo && cp -r packaging/debian $(BUILD)/deb/relevo/
	@cd $(BUILD)/deb/relevo && RELEVO_BUILD=$(abspath $(BUILD)) RELEVO_SOURCE=$(CURDIR) dpkg-buildpackage -b -us -uc --no-check-builddeps > ../build.log 2>&1 || { tail -n 20 ../build.log; exit 1; }
	@ls $(BUILD)/deb/*.deb

# The portable programs contain static libraries of Debian 12. Those of a later release need a newer glibc.
dist:
	@[ "$$(. /etc/os-release; echo $$ID $$VERSION_ID $$(uname -m))" = "debian 12 x86_64" ] || \
	  { echo "'make dist' needs Debian 12 on x86-64. Run it in a container or a virtual machine with that system." >&2; exit 1; }
	@[ -n "$(ARCHITECTURES)" ] && [ -z "$(filter-out amd64 arm64,$(ARCHITECTURES))" ] || { echo "ARCHITECTURES accepts amd64 and arm64." >&2; exit 2; }
	@$(DEPENDENCIES) check deps-dist build deb dist $(filter arm64,$(ARCHITECTURES))
	@$(if $(filter arm64,$(ARCHITECTURES)),packaging/toolchain.sh arm64 build/toolchain-arm64 && packaging/dist/arm64_sysroot.sh build/sysroot-arm64)
	@rm -rf build/dist
	@set -e; for architecture in $(ARCHITECTURES); do \
	  $(call configure,portable-$$architecture,build/portable-$$architecture); \
	  $(NINJA) -C build/portable-$$architecture -j$(JOBS) relevo_programs; \
	  packaging/dist/make_packages.sh $$architecture build/dist; \
	done
	@ls -d build/dist/*

repo:
	@$(DEPENDENCIES) check deps-dist repo
	@packaging/dist/make_repository.sh build/dist '$(REPOSITORY)' '$(URL)' '$(KEY)'

# Works from any checkout. A node that runs from PREFIX first moves its resources away. Other installations keep running.
uninstall:
	@[ -f $(DESTDIR)$(PREFIX)/lib/relevo/install_manifest.txt ] || { echo "Relevo is not installed in $(DESTDIR)$(PREFIX). Set PREFIX to the directory of the installation." >&2; exit 1; }
	@if [ -z "$(DESTDIR)" ]; then \
	  if pidof $(PREFIX)/sbin/relevo-resmgrd >/dev/null; then $(PREFIX)/bin/relevo cluster stop --force; fi; \
	  for unit in relevo-hostd relevo-hostd-helper relevo-resmgrd relevo-stop-propagation relevo-membershipd relevo-arbiter; do \
	    known=$$(systemctl show --property=FragmentPath --value $$unit 2>/dev/null); \
	    if [ -n "$$known" ] && [ "$$known" -ef $(PREFIX)/lib/systemd/system/$$unit.service ]; then systemctl disable --now $$unit 2>/dev/null || true; fi; \
	  done; \
	  [ -e /usr/lib/relevo/setup-host ] || ! ls /etc/systemd/system/*.d/zz-relevo-guard.conf >/dev/null 2>&1 || $(PREFIX)/bin/relevo service release || true; \
	  [ -e /usr/lib/relevo/setup-host ] || $(PREFIX)/lib/relevo/setup-host remove-selinux 2>/dev/null || true; \
	fi
	@while read -r file; do rm -f "$(DESTDIR)$$file"; done < $(DESTDIR)$(PREFIX)/lib/relevo/install_manifest.txt
	@rm -rf $(DESTDIR)$(PREFIX)/lib/relevo $(DESTDIR)$(PREFIX)/share/doc/relevo $(DESTDIR)$(PREFIX)/include/relevo
	@[ "$(notdir $(PREFIX))" != relevo ] || find $(DESTDIR)$(PREFIX) -type d -empty -delete  # a prefix such as /opt/relevo
	@if [ -z "$(DESTDIR)" ] && [ -d /run/systemd/system ]; then systemctl daemon-reload; fi
	@echo "Relevo was uninstalled. The configuration and state were kept: /etc/relevo, /etc/corosync, /etc/pam.d/relevo, /var/lib/relevo"

# CHAOS passes options, such as CHAOS="--clusters 5 --only a_disk_is_full".
chaos: programs
	@RELEVO_BIN=$(CURDIR)/$(BIN) PYTHONPATH=tests/support python3 tests/system/chaos/chaos.py --rounds $(or $(ROUNDS),300) \
	  $(if $(SEED),--seed $(SEED)) $(CHAOS)

# The type checker and the accessibility checker of the web UI come from npm.
web-packages: check-node
	@npm install --loglevel=error --no-audit --no-fund --prefix build/npm typescript@7 preact@11 axe-core@4

web-check soak: export RELEVO_NODE_MODULES = $(CURDIR)/build/npm/node_modules
web-check soak: export RELEVO_AXE = $(RELEVO_NODE_MODULES)/axe-core/axe.min.js
web-check: web-packages programs
	@for check in rules type_check; do python3 tests/system/page/$$check.py cli/hostd/web || exit 1; done
	@for check in page views settings lost spanish guards; do \
	  RELEVO_BIN=$(CURDIR)/$(BIN) PYTHONPATH=tests/support python3 tests/system/page/$$check.py || exit 1; done

bench: build
	@tests/bench/run $(BUILD) $(ONLY)

# clang-tidy needs the compile commands, but no compiled code.
lint:
	@$(DEPENDENCIES) check deps-lint lint
	@$(CONFIGURE_WITH_TESTS)
	@python3 tests/tidy/lint.py $(BUILD) --jobs $(JOBS) $(if $(ONLY),--only $(ONLY))

format:
	@python3 tests/tidy/lint.py $(BUILD) --fix

verify: test
	@tests/model/run

clean:
	rm -rf $(BUILD) build/quick build/asan build/portable-* build/sysroot-arm64 build/toolchain-arm64 build/dist

help:
	@echo "Build and install"
	@echo "  make                  Build the optimized programs and the tests in $(BUILD). JOBS=N limits the parallel compile jobs."
	@echo "  make programs         Build only the programs that are installed, in $(BUILD)."
	@echo "  make demo             Install missing packages, build, and show a failover on three simulated nodes."
	@echo "  make install          Install the programs (root). Accepts PREFIX=/usr/local and DESTDIR=."
	@echo "  make uninstall        Remove the files that 'make install' installed (root)."
	@echo "  make deb              Build the Debian packages in $(BUILD)/deb."
	@echo "  make dist             Build portable deb, RPM and tar packages in build/dist. ARCHITECTURES=amd64 omits arm64."
	@echo "  make repo             Add those packages to signed repositories in build/repo. Needs KEY=ID and URL=ADDRESS."
	@echo "  make clean            Remove the build directories."
	@echo "Test"
	@echo "  make test             Install missing packages, build, and run the main tests. ONLY=REGEX selects any tests."
	@echo "  make quick T=NAME     Build and run the tests of one module, such as controller or resmgr/cib."
	@echo "  make soak             Run or resume the release gate (root). Accepts ONLY=REGEX, SET=short, SET=full, RESTART=1, KEEP_RESULTS=1 and SERIAL=1."
	@echo "  make soak-list        List the steps that 'make soak' selects, with their durations."
	@echo "  make soak-record      Store the durations and the inputs of the passed steps in tests/soak."
	@echo "  make search HOURS=N   Search for rare faults with chaos, simulations and fuzzing (root). ONLY=REGEX selects batches."
	@echo "  make test-list        List each test with its level: user, ci or soak."
	@echo "  make test-services    Fail over PostgreSQL, Galera, Redis, nginx and haproxy in labs (root). ONLY=REGEX selects tests."
	@echo "  make test-sanitizers  Run the unit tests and a short simulation under ASan and UBSan."
	@echo "  make lint             Check the formatting and run the linters. ONLY=TOOL selects one, such as clang-tidy."
	@echo "  make format           Format the C++ files that 'make lint' checks."
	@echo "  make verify           Run the tests, then check the Promela models."
	@echo "  make chaos            Inject random faults into lab clusters (root). Accepts ROUNDS=300 and SEED=N."
	@echo "  make web-check        Check the web UI in a browser (root). Needs chromium and npm."
	@echo "  make bench            Run the benchmarks. ONLY=PATTERN selects benchmarks."
	@echo "  make check-platforms  Run 'make demo' and 'make test' on minimal Debian 12 and 13 systems (root)."
	@echo "Install packages (root; no service is started or enabled)"
	@echo "  make deps             Install the dependencies of the build and of 'make demo'."
	@echo "  make deps-tests       Install the dependencies of 'make test'."
	@echo "  make deps-deb         Install the dependencies of 'make deb'."
	@echo "  make deps-dist        Install the dependencies of 'make dist' and 'make repo'."
	@echo "  make deps-optional    Install the large packages that some tests need, such as a browser and PostgreSQL."
	@echo "  make deps-services    Install the databases and agents that 'make test-services' needs."
	@echo "  make deps-peers       Install Pacemaker, Corosync, pcs and keepalived for comparison tests and benchmarks."
	@echo "  make deps-moto        Install the AWS simulator moto from conda-forge in build/moto. Needs micromamba."
	@echo "  make deps-witness     Install the storage servers MinIO and Azurite in ~/.cache/relevo-tests. Needs micromamba."
	@echo "  make deps-kubelet     Install the kubelet from conda-forge in ~/.cache/relevo-tests. Needs micromamba."
	@echo "  make deps-lint        Install the formatter and the linters."
	@echo "  make deps-fuzz        Install the compiler for the fuzzers, and the model checker."
	@echo "  make deps-search      Install the dependencies of 'make search'."
	@echo "  make deps-soak        Install the dependencies of 'make soak'."
