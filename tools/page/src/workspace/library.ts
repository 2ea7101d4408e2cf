import { filesText } from '@synod/conformance/text/internal';
import { type BundledContent, paxosKitRoot } from '../bundled-files.js';
import { isViolation } from '../describe/trace.js';
import { isSchedule } from '../opened-files.js';
import type { ReportContent } from '../types.js';
import { uniqueNames } from '../unique-names.js';
import { withFiles } from './open-files.js';
import { type Entry, type Library, newWorkspace, noModel, noTraces } from './workspace.js';

/** Lists what a command has embedded in the page: its traces, and then its models. */
function entriesOf(content: ReportContent, bundled: BundledContent): readonly Entry[] {
  const { judged = [], models = [], specification } = content;
  const traces = judged.map((result, index) => {
    const { spec, against } = result.report;
    const named = bundled.source(
      spec === 'ObservedPaxos' ? paxosKitRoot : against.replace(/, compiled$/, ''),
    );
    return {
      source: models[index]?.source ?? (named.cfg === '' ? noModel : named),
      traces: noTraces,
      result,
      name: filesText(result.report),
    };
  });
  const checked = [...models.slice(judged.length), specification].flatMap((model) =>
    model ? { source: model.source, traces: noTraces, checked: model, name: model.source.root } : [],
  );
  const entries = [...traces, ...checked];
  const names = content.names ?? uniqueNames(entries.map(({ name }) => name));
  return entries.map((entry, index) => ({ ...entry, name: names[index] ?? entry.name }));
}

export function libraryOf(content: ReportContent, bundled: BundledContent): Library {
  const { files = [] } = content;
  const entries = entriesOf(content, bundled);
  try {
    if (files.length > 0 && !isSchedule(files[0]?.text ?? '')) {
      const { source, traces } = withFiles(newWorkspace(noModel), files, bundled);
      return {
        bundled,
        entries: [...entries, { source, traces, name: source.root }],
        firstEntry: entries.length,
      };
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
