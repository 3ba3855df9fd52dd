// Runs one check of the carriers at a time.
#include "membership/daemon/carrier_check.hpp"

#include <memory>

#include "common/net/carrier.hpp"

namespace relevo::membership {

void CarrierCheck::start(const std::vector<Address>& local) {
  if (std::exchange(is_running_, true)) return;
  const auto has_carrier = std::make_shared<bool>();
  worker_.add([has_carrier, local] { *has_carrier = net::has_carrier(local).value_or(true); },
              [this, has_carrier] {
                is_running_ = false;
                report_(*has_carrier);
              });
}

}  // namespace relevo::membership
