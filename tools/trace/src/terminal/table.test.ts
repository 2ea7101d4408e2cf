import { stripVTControlCharacters } from 'node:util';
import pc from 'picocolors';
import { expect, it } from 'vitest';
import { wrapToTerminal } from './display.js';
import { plainList, plainTable } from './table.js';

const head = ['model', 'states', 'operators', 'refinement steps', 'invariants', 'time', 'verdict'];
const rows = [
  ['MCConsensus', '4', '2 in 8 values', 'none above', '2', '0.8 s', 'conforms'],
  ['MCPaxosTiny', '3,921', '22 in 247,023 values', 'V 22,994, V!C 22,994', '2', '6.2 s', 'diverges'],
];
const render = (columns: number, colours = pc.createColors(false)): string =>
  plainTable(head, rows, colours, columns);

it('a table keeps its full width in a pipe or a wide terminal', () => {
  expect(render(100)).toBe(`\
model        states  operators             refinement steps      invariants   time  verdict
MCConsensus       4  2 in 8 values         none above                     2  0.8 s  conforms
MCPaxosTiny   3,921  22 in 247,023 values  V 22,994, V!C 22,994           2  6.2 s  diverges`);
});

it('in a narrow terminal, each row is split into short lines, with or without colour', () => {
  const narrow = `\
MCConsensus  conforms
  states 4, operators 2 in 8 values
  refinement steps none above, invariants 2, time 0.8 s
MCPaxosTiny  diverges
  states 3,921, operators 22 in 247,023 values
  refinement steps V 22,994, V!C 22,994, invariants 2
  time 6.2 s`;
  expect(render(55)).toBe(narrow);
  expect(stripVTControlCharacters(render(55, pc.createColors(true)))).toBe(narrow);
});

it('a small table stays a table in a narrow terminal', () => {
  expect(plainTable(['action', 'steps'], [['Next', '3']], pc.createColors(false), 40)).toBe(
    'action  steps\nNext        3',
  );
});

it('a cell wider than the terminal wraps between words', () => {
  const table = plainTable(
    ['model', 'constants'],
    [['One', 'Value = {v1}; Acceptor = {a1}']],
    pc.createColors(false),
    26,
  );
  expect(table).toBe('One\n  constants Value = {v1};\n  Acceptor = {a1}');
});

it('a list is printed as is, and in a narrow terminal the first cell of each row gets its own line', () => {
  const list = [
    ['no, 4  ', 'violated after four steps'],
    ['endless', 'a run can continue forever with no outcome'],
  ];
  const printed = (columns: number): string => plainList(list, pc.createColors(false), columns);
  const unwrapped = 'no, 4    violated after four steps\nendless  a run can continue forever with no outcome';
  expect([printed(100), printed(51)]).toEqual([unwrapped, unwrapped]);
  expect(printed(40)).toBe(`\
no, 4
  violated after four steps
endless
  a run can continue forever with no
  outcome`);
});

it('a name wider than the terminal wraps between words, after punctuation, or else anywhere', () => {
  const printed = (...row: readonly string[]): string => plainList([row], pc.createColors(false), 20);
  expect(printed('Next→the first only one', 'a guard')).toBe('Next→the first only\n    one\n  a guard');
  expect(printed('Next', 'src/voting/actions.ts:10')).toBe('Next\n  src/voting/\n  actions.ts:10');
  expect(printed('abcdefghijklmnopqrstuvwxyz', 'a guard')).toBe(
    'abcdefghijklmnopqrst\n    uvwxyz\n  a guard',
  );
});

it('text wraps between words in a narrow terminal, with a hanging indent', () => {
  const { bold } = pc.createColors(true);
  const text = `${bold('Majority')}: the next step settles it\n  open   13  can still lead to different decisions\n\nshort`;
  expect(wrapToTerminal(text, 100)).toBe(text);
  expect(stripVTControlCharacters(wrapToTerminal(text, 28))).toBe(`\
Majority: the next step
settles it
  open   13  can still lead
             to different
             decisions

short`);
});

it('counts wide characters as two columns and combining accents as none', () => {
  const names = ['日本語', 'e\u0301te\u0301', 'plain'].map((name) => [name, '1']);
  expect(plainTable(['lock', 'n'], names, pc.createColors(false), 200).split('\n')).toEqual([
    'lock    n',
    '日本語  1',
    'e\u0301te\u0301     1',
    'plain   1',
  ]);
});
