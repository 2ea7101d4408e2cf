// Commands that consist mostly of starting up, from the installed tarball, against a release.
import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { installSynod } from '../install-example.js';
import type { BenchContext, Benchmark, Variant } from './row.js';

const release = { name: '1.4.0', commit: '37116a519' };
const synod = 'node_modules/.bin/synod';

/** The id, the task, Node's arguments, the output, and the goal for CPU time with a warm cache. */
const rows = [
  ['model', 'check, the model of synod init', `${synod} check synod/Tickets.tla`, /distinct/, 0.65],
  [
    'paxos',
    'check, MCPaxosTiny.tla',
    `${synod} check node_modules/synod/specs/MCPaxosTiny.tla`,
    /3,921/,
    0.65,
  ],
  ['trace', "check, the README's Paxos trace", `${synod} check run.ndjson`, /conforms/, 0.55],
  ['import', "import 'synod'", 'import.mjs', /^$/, 0.4],
  ['test', 'the test of synod init', 'synod/tickets-test.mjs', /pass 1/, 0.55],
] as const;

export function smallBenchmarks({ root, scratch }: BenchContext): readonly Benchmark[] {
  const earlier = execFileSync(process.execPath, [join(root, 'tools/dev/setup/earlier.mjs'), release.commit]);
  const trace = /```ndjson run\.ndjson\n(.*?)```/s.exec(readFileSync(join(root, 'README.md'), 'utf8'))?.[1];
  for (const [name, clone] of Object.entries({ synod: root, [release.name]: String(earlier).trim() })) {
    const project = join(scratch, name);
    mkdirSync(project);
    const files = { 'package.json': '{}', 'import.mjs': "import 'synod';", 'run.ndjson': trace ?? '' };
    for (const [file, text] of Object.entries(files)) writeFileSync(join(project, file), text);
    installSynod(clone, project);
    execFileSync(process.execPath, [synod, 'init'], { cwd: project });
  }
  return rows.flatMap(([id, task, args, expectedOutput, max]) =>
    // The library has no cache.
    (args.startsWith(synod) ? ['warm', 'empty'] : ['none']).map((cache): Benchmark => {
      const script = `SYNOD_CACHE=${cache === 'empty' ? '$(mktemp -d XXXXXX)' : 'cache'} exec "$0" ${args}`;
      const variant = (name: string): Variant => ({
        name,
        command: {
          command: 'sh',
          arguments: ['-c', script, process.execPath],
          cwd: join(scratch, name),
          expectedOutput,
        },
      });
      const subject = variant('synod');
      const baseline = variant(release.name);
      return {
        id: `small-${id}-${cache}`,
        group: 'small',
        task: cache === 'none' ? task : `${task}, ${cache} cache`,
        work: '',
        prepare() {
          for (const { command } of [subject, baseline]) execFileSync('sh', command.arguments, command);
        },
        subject,
        baseline,
        goal: { type: 'cpu', max: cache === 'empty' ? 1.1 : max },
      };
    }),
  );
}
