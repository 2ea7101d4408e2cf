import { createInterface } from 'node:readline/promises';
import type { Survivor } from '@synod/log';
import { counted, thousands } from '@synod/tla';
import { printResult } from '../../terminal/json-frame.js';
import { ownMember, withUserErrors } from '../user-errors.js';

export interface ForceOptions {
  readonly config: string;
  readonly id?: string;
  readonly yes?: boolean;
  readonly json?: boolean;
}

/**
 * `synod member force`: lets a member go on alone, as a new cluster, after a majority was lost for good. It says first what may
 * be lost, and does nothing without consent.
 *
 * @returns the exit code: 1 if nobody consents
 */
export function force({ config, id, yes, json }: ForceOptions): Promise<0 | 1> {
  return withUserErrors(async () => {
    const { forceLog } = await import('@synod/log');
    const { id: node, data: folder, cluster, members } = await ownMember(config, id);
    const survivor = { folder, node, cluster, address: members[node] ?? '' };
    const found = await forceLog(survivor, true);
    const { known, voted } = found;
    if (json !== true) console.log(warning(node, found));
    if (yes !== true && !(json !== true && (await consents()))) {
      const reason = 'nothing is changed: --yes does it.';
      return printResult(json, 1, { verdict: 'not done', known, voted, reason }, reason);
    }
    const { number, identity, members: left } = (await forceLog(survivor)).configuration;
    const next = [
      `${node} is the only member of a new cluster. Start it:`,
      ...howToStart(config, node, members),
    ];
    return printResult(
      json,
      0,
      { known, voted, configuration: number, identity, members: left },
      next.join('\n'),
    );
  });
}

/** The commands that start the only member of a new cluster, and add the others. */
export function howToStart(
  config: string,
  id: string,
  members: Readonly<Record<string, string>>,
): readonly string[] {
  const others = Object.entries(members).filter(([other]) => other !== id);
  return [
    `  synod serve --config ${config} --id ${id}`,
    ...(others.length === 0
      ? []
      : ['Then start the others with empty folders, and add one after the other:']),
    ...others.map(([other, address]) => `  synod member add ${other} ${address} --config ${config}`),
  ];
}

function warning(node: string, { known, voted }: Survivor): string {
  const more =
    voted === 0
      ? ''
      : `, and ${thousands(voted)} more of which it cannot tell whether a majority had them: they count from now on`;
  return [
    `${node} knows ${counted(known, 'command')}${more}.`,
    `Whatever only the other members had is lost, although clients were told that it is done.`,
    `If the disk of another member is left, run this there, too, and go on with the one that knows most.`,
    `The new cluster has an identity of its own: no member and no client of the old one comes in.`,
  ].join('\n');
}

/** Asks whoever sits at the terminal. */
async function consents(): Promise<boolean> {
  if (!process.stdin.isTTY || !process.stdout.isTTY) return false;
  const terminal = createInterface({ input: process.stdin, output: process.stdout });
  try {
    return /^y(es)?$/i.test((await terminal.question('Go on with this member alone? [y/N] ')).trim());
  } finally {
    terminal.close();
  }
}
