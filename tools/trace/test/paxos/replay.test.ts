import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { clusterOf } from '@synod/roles';
import { logScheduleText, scheduleText } from '@synod/simulator';
import { describe, expect, it } from 'vitest';
import { synod, withFolder } from '../synod.js';

const cluster = clusterOf(['n1', 'n2', 'n3']);
/** Not enabled, because the node is running. */
const disabled = '{"move":"restart","node":"n1"}\n';

describe.each([
  {
    kind: 'single-decree',
    flags: [],
    header: scheduleText({ cluster, moves: [] }),
    enabled: '{"move":"propose","node":"n1","value":"A"}\n',
  },
  {
    kind: 'log',
    flags: ['--log'],
    header: logScheduleText({ cluster, timing: {}, limits: {}, moves: [] }),
    enabled: '{"move":"tick","node":"n1"}\n',
  },
])('the replay of a $kind schedule', ({ flags, header, enabled }) => {
  const inconclusive = {
    status: 2,
    line: /^inconclusive: the saved run was not reproduced/,
    json: {
      verdict: 'could not tell',
      reproduced: false,
      unchecked: [{ kind: 'replay', status: 'undecided' }],
    },
  };

  it.each([
    {
      title: 'conforms if every move is applied',
      moves: [enabled],
      status: 0,
      line: /^conforms: /,
      json: { verdict: 'conforms', moves: 1, of: 1, reproduced: true, unchecked: [] },
    },
    {
      title: 'says that the run was not reproduced if a move is skipped',
      moves: [enabled, disabled],
      status: 2,
      line: /^inconclusive: the saved run was not reproduced: skipped 1 of 2 moves/,
      json: {
        verdict: 'could not tell',
        moves: 1,
        of: 2,
        reproduced: false,
        unchecked: [{ status: 'undecided' }],
      },
    },
    { title: 'is inconclusive if no move is enabled', moves: [disabled], ...inconclusive },
    { title: 'is inconclusive if it has no moves', moves: [], ...inconclusive },
  ])('$title', ({ moves, status, line, json }) =>
    withFolder(async (dir) => {
      const file = join(dir, 'saved.ndjson');
      writeFileSync(file, header + moves.join(''));
      const args = ['simulate', ...flags, '--replay', file];
      const run = await synod(args);
      expect([run.status, run.stdout.trimEnd().split('\n').at(-1)]).toEqual([
        status,
        expect.stringMatching(line),
      ]);
      expect(JSON.parse((await synod([...args, '--json'])).stdout)).toMatchObject({
        exitCode: status,
        ...json,
      });
    }),
  );
});
