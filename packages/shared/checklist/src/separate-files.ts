// Recognises the logs of one run's processes among files that were checked as a run each.
import type { Unchecked } from './check.js';
import { remarkOn } from './remarks.js';

/** Who wrote a file, and when. */
export interface FileSpan {
  readonly file: string;
  readonly processes: ReadonlySet<string | number>;
  readonly start: number;
  readonly end: number;
  /** What its events act on. Files with nothing in common cannot contradict each other. */
  readonly subjects: ReadonlySet<string>;
}

/** The first file that seems to be only a part of a run, and the check to list for it. */
export function findSeparateFiles(
  spans: readonly FileSpan[],
  remedy: string,
): { readonly file: string; readonly check: Unchecked } | undefined {
  // Independent runs of one program use the same process names again.
  for (const group of [spans, ...byDirectory(spans)].filter(haveDistinctProcesses)) {
    const [first, second] = overlappingPair(group) ?? [];
    if (first === undefined || second === undefined) continue;
    // A file with several processes may well be a whole run, of a test that ran in parallel with unique names.
    const warning = group.every(({ processes }) => processes.size === 1)
      ? 'separate-files'
      : 'unordered-processes';
    const name = `the order between ${first.file} and ${second.file}`;
    const reason = `they hold different processes and overlap in time, but were checked separately. If they belong to one run, ${remedy}`;
    return { file: first.file, check: remarkOn({ kind: 'comparison', name }, warning, reason) };
  }
  return undefined;
}

function byDirectory(spans: readonly FileSpan[]): Iterable<readonly FileSpan[]> {
  const groups = new Map<string, FileSpan[]>();
  for (const span of spans) {
    const directory = span.file.split(/[/\\]/).slice(0, -1).join('/');
    const group = groups.get(directory) ?? [];
    group.push(span);
    groups.set(directory, group);
  }
  return groups.values();
}

function haveDistinctProcesses(spans: readonly FileSpan[]): boolean {
  const names = spans.flatMap(({ processes }) => [...processes]);
  return new Set(names).size === names.length;
}

function overlappingPair(spans: readonly FileSpan[]): readonly [FileSpan, FileSpan] | undefined {
  const latest = new Map<string, FileSpan>();
  for (const span of spans.toSorted((a, b) => a.start - b.start)) {
    for (const subject of span.subjects) {
      const earlier = latest.get(subject);
      if (earlier !== undefined && span.start < earlier.end) return [earlier, span];
      latest.set(subject, span);
    }
  }
  return undefined;
}
