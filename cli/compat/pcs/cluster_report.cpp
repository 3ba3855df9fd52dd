// Translates the arguments of `pcs cluster report` to a report request.
#include "cli/compat/pcs/cluster_report.hpp"

#include "cli/compat/pcs/manual.hpp"
#include "cli/diagnosis/report/report.hpp"
#include "cli/support/private_temp_dir.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/pcs.hpp"

namespace relevo::cli::pcs {

Status cluster_report(const Arguments& arguments) {
  if (arguments.words.size() != 1) return usage_error("cluster report");
  if (auto ok = need_live(arguments); !ok) return ok;
  const auto file = archive_name(arguments.words.front());
  const bool overwrite = arguments.force || arguments.has("--overwrite");
  // Scripts match the wording of pcs.
  if (io::file_exists(file) && !overwrite) return fail(ErrorKind::invalid, msg::pcs::report_exists(file));
  return cli::cluster_report::write_report({.file = file,
                                            .root = arguments.root,
                                            .from = arguments.option("--from"),
                                            .to = arguments.option("--to"),
                                            .incident = arguments.option("--incident"),
                                            .max_size = arguments.option("--max-size"),
                                            .local = arguments.has("--local"),
                                            .overwrite = overwrite});
}

}  // namespace relevo::cli::pcs
