import { join } from 'node:path';
import { expect, it } from 'vitest';
import { expectOneLine, synod } from '../synod.js';

const cwd = join(import.meta.dirname, '../cases/deadlock-and-edit-loop');

it.each([
  [['explore', 'Cart.tla', '--cfg', 'Cart.cfg', '--json'], 1, '"disabledActions"'],
  [
    [
      'explore',
      'Cart.tla',
      '--cfg',
      'Cart.cfg',
      '--allow',
      'no-steps',
      '--no-deadlock',
      '--invariant',
      'Safe',
      '--invariant',
      'cart = {}',
    ],
    0,
    'invariants Safe, cart = {}',
  ],
  [['explore', 'Cart.tla', '--until', 'cart = {}'], 0, 'cart = {} is TRUE'],
  [['eval', 'Cardinality(SUBSET (1..4))'], 0, '16\n'],
  [['eval', 'LET RECURSIVE F(_) F(n) == IF n = 0 THEN 1 ELSE n * F(n - 1) IN F(5)'], 0, '120\n'],
  [['eval', 'Item \\ {"pen"}', '--spec', 'Cart.tla'], 0, '{"ink"}\n'],
])('%j exits with %i', async (args, status, output) => {
  expect(await synod(args, { cwd })).toMatchObject({ status, stdout: expect.stringContaining(output) });
});

it.each([
  ['check Cart', 'did you mean Cart.tla'],
  ['live Cart', 'synod check Cart.tla'],
  ['simulate Cart.tla', 'synod check Cart.tla --simulate'],
  ['Cart.tla', 'synod check Cart.tla'],
  ['explore -config Cart.cfg Cart.tla', 'use --cfg'],
  ['explore Cart.tla -deadlock', 'use --no-deadlock'],
  ['explore Cart.tla -dumpTrace json out.json', 'use --save-trace'],
  ['explore Cart.tla --json=true', 'without a value'],
  ['explore Cart.tla --coverage 1', 'takes no value'],
  ['explore Cart.tla --workers auto', 'omit the option'],
  ['explore Cart.tla --together', 'synod validate'],
  ['explore Cart.tla --until cart = {}', 'in quotes'],
  ['explore Cart.tla --cfg Cart.cfg --engine tlc --invariant cart={}', 'only a name'],
  ['explore Cart.tla --watch --json', 'remove one'],
  ['explore Crat.tla', 'did you mean Cart.tla'],
  ['explore --spec Cart.tla', 'without --spec'],
  ['types Cart.tla', '--spec Cart.tla'],
  ['validate Cart.tla --spec run.ndjson', 'swap Cart.tla and run.ndjson'],
  ['explore Cart.tla -simulate num=9', '--walks'],
  ['explore Cart.tla Max=5', 'CONSTANT Max = 5'],
  ['explore Cart.tla --cfg Cart.cfg --invariant Safe,Safe', 'repeat --invariant'],
  ['explore Cart.tla --until cart={pen}', 'single quotes'],
  ['validate run.ndjson --spec Cart.tla --shrink Safe', 'remove Safe'],
  ['validate run.ndjson --spec Cart.tla --model Cart.cfg', '--cfg Cart.cfg'],
  ['history run.ndjson --spec Cart.tla', 'synod check'],
  [
    'validate ../../../../../traces/executions/paxos.ndjson --model Cart.cfg',
    'and the cfg file as --cfg Cart.cfg',
  ],
  ['validate run.ndjson --spec Cart.tla --json out.json', '> out.json'],
  ['explore Cart.tla --cfg Swapped.cfg', 'write INIT Init and NEXT Next'],
  ['eval Item', 'add --spec'],
  ['explore specs/Cart.tla', 'did you mean Cart.tla'],
  ['explore Cart.tla --cfg production.cfg', 'such as Cart.cfg'],
  ['explore Cart.tla --cfg WrongType.cfg', 'WrongType.cfg:1 sets Item = 2'],
  ['explore Cart.tla --verbose', '--coverage'],
  ['types --model Cart', '--spec Cart.tla'],
  ['explore Cart.tla --junit .', 'add a file name'],
  ['eval !TRUE', '`~`'],
  ['eval 1+y', '<expression>:1:3'],
  ['eval cart --spec Cart.tla', '--until'],
  ['eval 1 --cfg Cart.cfg', 'requires --spec'],
])('%s gets the remedy %s', async (command, remedy) => {
  expect(await synod(command.split(' '), { cwd })).toMatchObject({
    status: 2,
    stderr: expect.stringContaining(remedy),
  });
});

const flagsInTlcHelp = `aril checkpoint cleanup config continue coverage deadlock debug depth dfid difftrace dump fp fpbits fpmem
generateSpecTE gzip maxSetSize metadir nowarning recover seed simulate terse tool userFile view workers`;

it.each(flagsInTlcHelp.split(/\s/))("has a specific remedy for TLC's -%s", async (flag) => {
  expectOneLine(
    await synod(['explore', `-${flag}`, 'Cart.tla'], { cwd }),
    /^synod: unknown option '-\w+'; (?!see )/,
  );
});
