// Messages quote the user's values, and may be reworded, so code must ask an error for its class, code or fields.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { repositoryFiles } from './repository-files.js';
import { root } from './run.js';

const text = String.raw`\b(?:message|reason|because)\b`;
const textMatch = new RegExp(
  [
    String.raw`\.(?:test|exec)\([^)]*${text}`,
    String.raw`${text}\??\.(?:includes|startsWith|endsWith|match|indexOf|search)\(`,
    `${text} [!=]== ['\`][^'\`]* `,
  ].join('|'),
);

/** The number of lines that may match a message in each file, and why. */
const allowed: Readonly<Record<string, readonly [lines: number, reason: string]>> = {
  'packages/checker/compiler/src/parse/pluscal-splice.ts': [1, "the PlusCal translator's output"],
  'packages/checker/conformance/src/fast-check/run-details.ts': [1, "fast-check's timeout"],
  'packages/checker/tla/src/error.ts': [2, "the JavaScript engine's limits"],
  'packages/checker/trace-validation/src/report/losses.ts': [1, 'only shortens the wording'],
  'packages/checker/trace-validation/src/mapping/journald.ts': [1, "journald's notices"],
  'packages/cluster/services/src/etcd/import/client.ts': [2, "etcd's errors"],
  'packages/cluster/services/src/etcd/reconfiguration.ts': [
    1,
    'leaders of earlier versions send only the text',
  ],
  'packages/cluster/services/src/etcd/wire/protobuf-json.ts': [1, "protobufjs's errors"],
  'packages/cluster/services/src/etcd/wire/protobuf.ts': [1, "protobufjs's errors"],
  'packages/cluster/services/src/state/apply-failure.ts': [2, "V8's and MessagePack's errors"],
  'packages/monitors/src/store/executions.ts': [1, 'a whole sentence without user text, to refine a report'],
  'tools/trace/src/checker/models/check-traces.ts': [1, 'avoids printing a location twice'],
  'tools/trace/src/checker/validate/print-reports.ts': [2, 'avoids printing a location or a warning twice'],
  'tools/trace/src/usage/remedy.ts': [5, "commander's errors, and two hints on quoting a formula"],
};

it('matches the text of a message only where there is nothing else to ask', () => {
  const sources = repositoryFiles(/^(?:packages|tools\/(?:trace|page))\/(?:.*\/)?src\/.*(?<!\.test)\.tsx?$/);
  const unexpected = sources.flatMap((file) => {
    const lines = readFileSync(join(root, file), 'utf8').split('\n');
    const matches = lines.filter((line) => textMatch.test(line));
    return matches.length > (allowed[file]?.[0] ?? 0) ? matches.map((line) => `${file}: ${line.trim()}`) : [];
  });
  expect(unexpected).toEqual([]);
});
