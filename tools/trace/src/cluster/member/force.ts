import { createInterface } from 'node:readline/promises';
import type { ForcedRecovery } from '@synod/log/internal';
import { counted, thousands } from '@synod/tla/internal';
import { printResult } from '../../terminal/json-result.js';
import { readMemberConfig, withUserErrors } from '../user-errors.js';

export interface ForceOptions {
  readonly config: string;
  readonly id?: string;
  readonly yes?: boolean;
  readonly json?: boolean;
}

/**
 * Runs `synod member force`, which turns one member into a new cluster after a majority is permanently lost. It first
 * explains what may be lost, and changes nothing without confirmation.
 *
 * @returns the exit code: 1 if the user does not confirm
 */
export function force({ config, id, yes, json }: ForceOptions): Promise<0 | 1> {
  return withUserErrors(async () => {
    const { forceNewCluster } = await import('@synod/log/internal');
    const { revisionLead: leadOf } = await import('@synod/services/internal');
    const { id: node, data: dir, cluster, members } = await readMemberConfig(config, id);
    const survivor = { folder: dir, node, cluster, address: members[node] ?? '', leadOf };
    const dryRun = await forceNewCluster(survivor, true);
    const { known: committed, voted: uncommitted } = dryRun;
    if (json !== true) console.log(dataLossWarning(node, dryRun));
    if (yes !== true && !(json !== true && (await confirm()))) {
      const reason = 'nothing was changed. Use --yes to proceed.';
      return printResult(
        json,
        1,
        { verdict: 'not done', known: committed, voted: uncommitted, reason },
        reason,
      );
    }
    const { number, identity, members: remaining } = (await forceNewCluster(survivor)).configuration;
    const next = [
      `${node} is now the only member of a new cluster. Start it:`,
      ...startInstructions(config, node, members),
    ];
    return printResult(
      json,
      0,
      { known: committed, voted: uncommitted, configuration: number, identity, members: remaining },
      next.join('\n'),
    );
  });
}

/** The commands that start the first member of a new cluster and add the others. */
export function startInstructions(
  config: string,
  id: string,
  members: Readonly<Record<string, string>>,
): readonly string[] {
  const otherMembers = Object.entries(members).filter(([other]) => other !== id);
  return [
    `  synod serve --config ${config} --id ${id}`,
    ...(otherMembers.length === 0
      ? []
      : ['Then start the other members with empty data directories, and add them one at a time:']),
    ...otherMembers.map(([other, address]) => `  synod member add ${other} ${address} --config ${config}`),
  ];
}

function dataLossWarning(node: string, { known: committed, voted: uncommitted }: ForcedRecovery): string {
  const uncommittedNote =
    uncommitted === 0
      ? ''
      : `, and ${thousands(uncommitted)} more that may not have reached a majority and will be treated as committed`;
  return [
    `${node} has ${counted(committed, 'committed command')}${uncommittedNote}.`,
    'Commands stored only on the other members will be lost, even if they were acknowledged to clients.',
    "If another member's disk survived, run this command there too, and confirm on the member with the most commands.",
    'Do not choose a member that was quarantined, unless no other member and no backup is left: its state is wrong.',
    'The new cluster gets a new identity, and rejects the members and client sessions of the old one.',
  ].join('\n');
}

/** Prompts for confirmation on the terminal. */
async function confirm(): Promise<boolean> {
  if (!process.stdin.isTTY || !process.stdout.isTTY) return false;
  const terminal = createInterface({ input: process.stdin, output: process.stdout });
  try {
    return /^y(es)?$/i.test((await terminal.question('Force a new cluster from this member? [y/N] ')).trim());
  } finally {
    terminal.close();
  }
}
