// Commands that consist mostly of starting up, from the installed tarball, against a release.
import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { installSynod } from '../install-example.js';
import { noSlower, release, releaseClone } from './last-release.js';
import type { BenchContext, Benchmark, Variant } from './row.js';

const synod = 'node_modules/.bin/synod';

/** The id, the task, Node's arguments and the output. */
const rows = [
  ['model', 'check, the model of synod init', `${synod} check synod/Tickets.tla`, /2 passed|distinct/],
  ['paxos', 'check, MCPaxosTiny.tla', `${synod} check node_modules/synod/specs/MCPaxosTiny.tla`, /3,921/],
  ['trace', "check, the README's Paxos trace", `${synod} check run.ndjson`, /conforms/],
  ['import', "import 'synod'", 'import.mjs', /^$/],
  ['test', 'the test of synod init', 'synod/tickets-test.mjs', /pass 1/],
] as const;

export function smallBenchmarks(bench: BenchContext): readonly Benchmark[] {
  const { root, scratch } = bench;
  const trace = /```ndjson run\.ndjson\n(.*?)```/s.exec(readFileSync(join(root, 'README.md'), 'utf8'))?.[1];
  for (const [name, clone] of Object.entries({ synod: root, [release.name]: releaseClone(bench) })) {
    const project = join(scratch, name);
    mkdirSync(project);
    const files = { 'package.json': '{}', 'import.mjs': "import 'synod';", 'run.ndjson': trace ?? '' };
    for (const [file, text] of Object.entries(files)) writeFileSync(join(project, file), text);
    installSynod(clone, project);
    execFileSync(process.execPath, [synod, 'init'], { cwd: project });
  }
  return rows.flatMap(([id, task, args, expectedOutput]) =>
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
        goal: noSlower,
      };
    }),
  );
}
