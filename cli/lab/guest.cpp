// The inside of a host, from the clone to the endless reaping.
#include "cli/lab/guest.hpp"

#include <fcntl.h>
#include <sched.h>
#include <signal.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <filesystem>
#include <tuple>

#include "cli/lab/booting.hpp"
#include "cli/lab/dns.hpp"
#include "cli/lab/guest_files.hpp"
#include "cli/lab/host_devices.hpp"
#include "cli/lab/namespaces.hpp"
#include "cli/lab/power_switch.hpp"
#include "cli/lab/shared_disks.hpp"
#include "cli/lab/store.hpp"
#include "cli/lab/view.hpp"
#include "cli/support/process.hpp"
#include "common/io/file.hpp"
#include "common/io/installation.hpp"
#include "common/io/program.hpp"
#include "common/message/codes/lab.hpp"

namespace relevo::cli::lab {
namespace {

namespace fs = std::filesystem;

Status write_guest_file(const GuestFile& file) {
  std::error_code error;
  fs::remove(file.path, error);  // it may be a link of the machine's own /etc
  if (auto made = io::make_directories(fs::path(file.path).parent_path().string(), 0755); !made) return made;
  return io::write_file_durably(file.path, file.content, file.mode);
}

/// The accounts that a package makes. A machine that has them keeps its own.
Status add_accounts() {
  const auto add = [](const std::string& path, const std::string& name, const std::string& rest,
                      mode_t mode) -> Status {
    // Who is not root has no copy of what only root may read.
    const auto text = io::file_exists(path) ? io::read_file(path) : Result<std::string>(std::string());
    if (!text) return pass(text.error());
    if (text->starts_with(name + ":") || text->find("\n" + name + ":") != std::string::npos) return {};
    return io::write_file_durably(path, *text + name + ":" + rest + "\n", mode);
  };
  for (const auto& [path, name, rest, mode] :
       {std::tuple{"/etc/group", "haclient", "x:989:hacluster,relevo-hostd", mode_t{0644}},
        std::tuple{"/etc/passwd", "hacluster", "x:989:989:cluster administration:/var/lib/relevo:/usr/sbin/nologin",
                   mode_t{0644}},
        std::tuple{"/etc/passwd", "relevo-hostd", "x:988:989::/nonexistent:/usr/sbin/nologin", mode_t{0644}},
        std::tuple{"/etc/shadow", "hacluster", "!:20000::::::", mode_t{0640}},
        std::tuple{"/etc/shadow", "relevo-hostd", "!:20000::::::", mode_t{0640}}})
    if (auto done = add(path, name, rest, mode); !done) return done;
  return {};
}

/// Only at the first start: later the host's disk is its own.
Status install(const Lab& lab, const Host& host, const std::string& key) {
  const std::string marker = "/var/lib/relevo-lab-host";
  if (io::file_exists(marker)) return {};
  std::error_code error;
  for (const auto* folder : {"/etc/relevo", "/var/lib/relevo", "/var/log/relevo"}) fs::remove_all(folder, error);
  for (const auto& file : guest_files(lab, host, key))
    if (auto done = write_guest_file(file); !done) return done;
  if (auto made = io::make_directories("/var/log/relevo", 0755); !made) return made;
  if (auto done = add_accounts(); !done) return done;
  return io::write_file_durably(marker, host.name + "\n", 0644);
}

Status become_host(const Lab& lab, const Host& host) {
  const io::Fd netns(::open(netns_path(namespace_of(lab, host)).c_str(), O_RDONLY | O_CLOEXEC));
  if (!netns.valid() || ::setns(netns.get(), CLONE_NEWNET) != 0)
    return fail(msg::lab::host_netns_failed(io::errno_text(errno)));
  const auto name = full_name(host);
  if (::sethostname(name.data(), name.size()) != 0) return fail(msg::lab::hostname_failed(io::errno_text(errno)));
  const auto key = io::read_file(folder_of(lab.name) + "/authkey", 4096);
  if (!key) return pass(key.error());
  if (auto done = build_view(lab, host); !done) return done;
  return install(lab, host, *key);
}

/// As systemd does where it runs: started again whenever it ends.
[[noreturn]] void keep_running(const std::string& program) {
  ::prctl(PR_SET_NAME, "relevo-keeper");
  const int log = ::open("/var/log/relevo/hostd.log", O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0640);
  const int output = log >= 0 ? log : io::inherited_descriptor;
  const io::ProcessSetup setup{.descriptors = {io::null_device, output, output}, .signals = io::SignalState::unblocked};
  while (true) {
    if (const auto child = io::start_program({.path = program}, setup)) io::wait_for_exit(*child);
    pause_for(std::chrono::milliseconds(300));
  }
}

/// What a host does by itself besides existing.
void start_services(const Lab& lab, const Host& host) {
  if (host.role == Host::Role::dns && ::fork() == 0) {
    ::prctl(PR_SET_NAME, "relevo-dns");
    ::_exit(serve_dns(lab));
  }
  // The lab starts the cluster after a power-on and waits for it, so relevo-hostd must not start it too.
  if (const io::Root root; host.role == Host::Role::node && !lab.bare && io::make_directories(root.run_dir(), 0755))
    static_cast<void>(io::write_file_durably(root.run_dir() + "/booted", "", 0644));
  const auto administration = io::installation().daemons + "/relevo-hostd";
  if (host.role == Host::Role::node && io::file_exists(administration) && ::fork() == 0) keep_running(administration);
}

[[noreturn]] void reap_for_ever() {
  sigset_t children;
  sigemptyset(&children);
  sigaddset(&children, SIGCHLD);
  while (true) {
    int status = 0;
    while (::waitpid(-1, &status, WNOHANG) > 0) continue;
    int signal = 0;
    sigwait(&children, &signal);
  }
}

[[noreturn]] void guest_main(const Lab& lab, const Host& host, int power, const SimulatedWatchdog& watchdog, int report) {
  ::prctl(PR_SET_NAME, "relevo-init");
  sigset_t children;
  sigemptyset(&children);
  sigaddset(&children, SIGCHLD);
  sigprocmask(SIG_BLOCK, &children, nullptr);
  ::umask(022);
  const bool has_systemd = boots_systemd(lab, host);
  const auto disks = shared_disk_devices(lab, host);
  auto done = disks ? forbid_module_loading() : Status(pass(disks.error()));
  if (done && has_systemd) done = enter_cgroup(lab, host);
  if (done) done = become_host(lab, host);
  if (done && host.role == Host::Role::node) done = bind_power_socket(power);
  if (done && has_systemd) done = prepare_boot(host);
  if (done) done = create_disk_nodes(*disks);
  if (done) done = watchdog.install();
  const auto text = done ? std::string("ready") : done.error().message;
  static_cast<void>(!::write(report, text.data(), text.size()));
  if (!done) ::_exit(1);
  ::close_range(3, ~0U, 0);
  if (has_systemd) boot();
  start_services(lab, host);
  reap_for_ever();
}

}  // namespace

Result<pid_t> start_guest(const Lab& lab, const Host& host, int power_socket, const SimulatedWatchdog& watchdog) {
  std::array<int, 2> pipe{};
  if (::pipe2(pipe.data(), O_CLOEXEC) != 0) return fail(msg::lab::pipe_failed(io::errno_text(errno)));
  const io::Fd reader(pipe[0]);
  io::Fd writer(pipe[1]);
  constexpr unsigned long flags = CLONE_NEWNS | CLONE_NEWPID | CLONE_NEWUTS | CLONE_NEWIPC | SIGCHLD;
  const auto child = static_cast<pid_t>(::syscall(SYS_clone, flags, nullptr, nullptr, nullptr, 0));
  if (child < 0) return fail(msg::lab::namespace_creation_failed(io::errno_text(errno)));
  if (child == 0) {
    ::prctl(PR_SET_PDEATHSIG, SIGKILL);
    guest_main(lab, host, power_socket, watchdog, writer.get());
  }
  writer.reset();
  std::string text;
  std::array<char, 1024> buffer{};
  for (ssize_t n = 0; (n = ::read(reader.get(), buffer.data(), buffer.size())) > 0;)
    text.append(buffer.data(), static_cast<std::size_t>(n));
  if (text == "ready") return child;
  ::waitpid(child, nullptr, 0);
  return fail(text.empty() ? msg::lab::init_exited_during_setup() : verbatim(text));
}

}  // namespace relevo::cli::lab
