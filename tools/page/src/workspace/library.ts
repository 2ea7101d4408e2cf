import type { BundledContent } from '../bundled-files.js';
import { isViolation } from '../describe/trace.js';
import { isSchedule } from '../opened-files.js';
import type { ModelSource, ReportContent } from '../types.js';
import { withFiles } from './open-files.js';
import { type Entry, type Library, newWorkspace, noTraces } from './workspace.js';

/** Lists what a command has embedded in the page: its traces, and then its models. */
function entriesOf(content: ReportContent, bundled: BundledContent): readonly Entry[] {
  const { judged = [], models = [], specification } = content;
  const traces = judged.map((result, index): Entry => {
    const { against, spec } = result.report;
    const named = bundled.source(against.replace(/, compiled$/, ''));
    const source: ModelSource = named.cfg === '' ? { root: spec || 'Unknown', files: {}, cfg: '' } : named;
    return { source: models[index]?.source ?? source, traces: noTraces, result };
  });
  const checked = [...models.slice(judged.length), specification].flatMap((model) =>
    model ? { source: model.source, traces: noTraces, checked: model } : [],
  );
  return [...traces, ...checked];
}

export function libraryOf(content: ReportContent, bundled: BundledContent): Library {
  const { files = [] } = content;
  const entries = entriesOf(content, bundled);
  try {
    if (files.length > 0 && !isSchedule(files[0]?.text ?? '')) {
      const { source, traces } = withFiles(newWorkspace(bundled.source('')), files, bundled);
      return { bundled, entries: [...entries, { source, traces }], firstEntry: entries.length };
    }
  } catch (error) {
    const problem = `${files.map(({ name }) => name).join(', ')}: ${(error as Error).message}`;
    return { bundled, entries, firstEntry: -1, problem };
  }
  const candidates = [
    entries.findIndex(({ result, checked }) => (result ? isViolation(result.report) : checked?.violation)),
    entries.findIndex(({ result }) => result !== undefined && result.report.verdict !== 'conforms'),
    entries.length > 0 ? 0 : -1,
  ];
  return { bundled, entries, firstEntry: candidates.find((index) => index >= 0) ?? -1 };
}
