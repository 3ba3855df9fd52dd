// The entry point of the DigitalOcean hook.
#include "agents/hooks/program.hpp"

int main(int argc, char** argv) {
  return relevo::hooks::run_program(relevo::hooks::run_digitalocean, "https://api.digitalocean.com",
                                    {argv, argv + argc});
}
