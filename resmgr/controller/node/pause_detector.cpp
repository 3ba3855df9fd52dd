// Reports the beginning and the end of a pause of this process.
#include "resmgr/controller/node/pause_detector.hpp"

#include <utility>

#include "common/message/codes/controller.hpp"
#include "common/message/codes/event.hpp"

namespace relevo::controller {

void PauseDetector::on_pause(Turn& turn) {
  // A shorter delay is no longer than a fence device takes to act.
  constexpr auto long_pause = std::chrono::seconds(3);
  is_paused_ = true;
  is_long_ = is_long_ || turn.now - last_step_ > long_pause;
  turn.out.ping = true;
  turn.say(Level::warning, msg::event::process_paused(to_ms(turn.now - last_step_)));
}

void PauseDetector::on_ping_answered(Turn& turn) {
  is_long_ = false;
  if (std::exchange(is_paused_, false)) turn.say(Level::info, msg::controller::leases_resumed());
}

}  // namespace relevo::controller
