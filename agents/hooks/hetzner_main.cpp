// The entry point of the Hetzner hook.
#include "agents/hooks/program.hpp"

int main(int argc, char** argv) {
  return relevo::hooks::run_program(relevo::hooks::run_hetzner, "https://api.hetzner.cloud", {argv, argv + argc});
}
