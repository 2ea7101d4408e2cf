import { readFileSync } from 'node:fs';

/** Used where the system reports no limit. It is macOS's OPEN_MAX, which applies even when the limit is `unlimited`. */
const fallback = 10_240;

/** Returns the number of files and sockets that this process may have open. */
export function descriptorLimit(): number {
  const limit = Number(fromProc() ?? fromReport());
  return Number.isSafeInteger(limit) && limit > 0 ? limit : fallback;
}

function fromProc(): string | undefined {
  try {
    return /^Max open files\s+(\S+)/m.exec(readFileSync('/proc/self/limits', 'utf8'))?.[1];
  } catch {
    return undefined;
  }
}

/** Node has no getrlimit, but its diagnostic report includes the limits on every Unix. The report is slow to produce. */
function fromReport(): unknown {
  const report: { readonly userLimits?: { readonly open_files?: { readonly soft: unknown } } } =
    process.report.getReport();
  return report.userLimits?.open_files?.soft;
}
