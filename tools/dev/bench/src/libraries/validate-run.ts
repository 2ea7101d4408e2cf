import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { type ValidateTracesResult, validateTraces } from '@synod/validate';

/** A verdict, with the violated rule or the reason why there is no verdict. */
export interface Outcome {
  readonly verdict: ValidateTracesResult['verdict'];
  readonly reason: string;
}

/** The verdicts on one run. */
export interface Validated {
  readonly spec: string;
  readonly events: number;
  /** The checks that the verdict on the one file does not cover. */
  readonly unchecked: readonly string[];
  readonly oneFile: Outcome;
  readonly perServer: Outcome;
}

interface Line {
  readonly params: readonly unknown[] | { readonly server: unknown };
}

/** Validates a totally ordered trace as it is, and again as one file per server, in a directory beside it. */
export async function validateRun(trace: string): Promise<Validated> {
  // A seed may commit nothing, and each scenario says which features its runs must have between them.
  const whole = await validateTraces([trace], { allow: ['nothing-to-check'] });
  const directory = trace.replace(/\.ndjson$/, '');
  await mkdir(directory, { recursive: true });
  for (const [server, text] of splitByServer(await readFile(trace, 'utf8')))
    await writeFile(join(directory, `${server}.ndjson`), text);
  const parts = await validateTraces([directory], {
    together: true,
    allow: ['nothing-to-check', 'unordered-reads'],
  });
  const { spec = '', events = 0 } = whole.executions[0] ?? {};
  const unchecked = whole.unchecked
    .filter(({ waiver }) => waiver !== 'unused-allowance')
    .map(({ name }) => name);
  return { spec, events, unchecked, oneFile: outcomeOf(whole), perServer: outcomeOf(parts) };
}

/** The trace that each server would have written by itself. */
export function splitByServer(trace: string): Map<string, string> {
  const [first = '', ...lines] = trace.split('\n').filter((line) => line.trim() !== '');
  const header = JSON.stringify({ ...(JSON.parse(first) as object), order: undefined });
  const files = new Map<string, string>();
  for (const line of lines) {
    const { params } = JSON.parse(line) as Line;
    const server = String('server' in params ? params.server : params[0]);
    files.set(server, `${files.get(server) ?? `${header}\n`}${line}\n`);
  }
  return files;
}

function outcomeOf({ verdict, executions: [report], unchecked }: ValidateTracesResult): Outcome {
  const rule = report?.divergence?.rule?.name;
  return {
    verdict,
    reason: rule ?? report?.reason ?? (verdict === 'conforms' ? '' : JSON.stringify(unchecked)),
  };
}
