import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { InputError } from '@synod/tla';
import { Command } from 'commander';
import { parseCount } from '../cluster/command.js';
import { logProgress } from '../output/progress.js';
import { markdownTable } from '../output/tables.js';

interface ProofsOptions {
  readonly only?: readonly string[];
  readonly timeout: number;
}

/** The part of the output of `synod prove --json` that the table shows. */
interface ProveOutput {
  readonly message?: string;
  readonly modules?: readonly {
    readonly theorems: readonly {
      readonly outcome: string;
      readonly reason?: string;
      readonly counterexample?: { readonly kind: string };
    }[];
  }[];
}

const typeInvariant = /^(\w*Type_?(?:OK|Ok|Inv\w*|Correct\w*))\s*==/m;

/** Creates the `bench proofs` command. @param root the repository root */
export function proofsCommand(root: string): Command {
  return new Command('proofs')
    .description(
      'Try to prove the type invariant of each module that defines one and a Spec, and print a table.',
    )
    .argument('<dir>', 'directory of .tla files, such as a clone of tlaplus/Examples')
    .option('--only <text...>', 'try only the modules whose path contains one of these strings')
    .option('--timeout <seconds>', 'time limit per module', parseCount, 60)
    .exitOverride()
    .action((dir: string, { only = [''], timeout }: ProofsOptions) => {
      const rows = readdirSync(dir, { recursive: true, encoding: 'utf8' })
        .filter((file) => file.endsWith('.tla') && only.some((text) => file.includes(text)))
        .toSorted()
        .flatMap((file) => {
          const text = readFileSync(join(dir, file), 'utf8');
          const [, invariant] = typeInvariant.exec(text) ?? [];
          if (invariant === undefined || !/^Spec\s*==/m.test(text)) return [];
          logProgress(file);
          return [[file, invariant, ...prove(root, resolve(dir, file), invariant, timeout)]];
        });
      if (rows.length === 0) throw new InputError('corpus', `no matching modules in ${dir}`);
      console.log(markdownTable(['Module', 'Invariant', 'Outcome', 'Reason'], rows));
      console.log(`\n${rows.filter((row) => row[2] === 'proved').length} of ${rows.length} proved`);
    });
}

function prove(
  root: string,
  file: string,
  invariant: string,
  seconds: number,
): [outcome: string, reason: string] {
  const args = ['prove', file, '--invariant', invariant, '--timeout', String(seconds), '--json'];
  const { stdout, stderr } = spawnSync(join(root, 'synod'), args, { encoding: 'utf8', maxBuffer: 2 ** 28 });
  const { message = stderr, modules } = (stdout.startsWith('{') ? JSON.parse(stdout) : {}) as ProveOutput;
  const {
    outcome = 'error',
    reason = outcome === 'error' ? message : '',
    counterexample,
  } = modules?.[0]?.theorems.at(-1) ?? {};
  const [sentence = ''] = reason.split(/(?<=\.) (?=[A-Z])|\n/);
  return [counterexample?.kind === 'induction' ? 'not inductive' : outcome, sentence.replaceAll('|', '\\|')];
}
