// A directory for `synod check`, whose cfg files have each directive.
import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { runCommand, withScratch } from './clone.js';
import { input } from './samples.js';
import { type Files, unpack } from './stored-data.js';

export interface DirectorySample {
  readonly files: Files;
  /** The verdict of each cfg file. */
  readonly verdicts: Readonly<Record<string, string>>;
}

const withDirective = (directive: string, name: string): string =>
  btoa(`\\* synod: ${directive}\n${readFileSync(input(name), 'utf8')}`);

function modelDirectory(): Files {
  const copies = ['Toggle.tla', 'Lock.tla', 'Lock.cfg', 'Lock.ndjson', 'Mail.tla'];
  return {
    ...Object.fromEntries(copies.map((name) => [name, readFileSync(input(name), 'base64')])),
    'Toggle.cfg': withDirective('expect StaysZero', 'Toggle.cfg'),
    'ToggleLiveness.cfg': withDirective('expect ReachesTwo', 'ToggleLiveness.cfg'),
    'ToggleEither.cfg': withDirective('expect deadlock or StaysZero', 'Toggle.cfg'),
    'LockIsSafe.cfg': withDirective('expect Exclusive', 'Lock.cfg'),
    'LockIsStuck.cfg': btoa('\\* synod: expect deadlock\nCONSTANT Client = {}\nINIT Init\nNEXT Next\n'),
    'Renamed.cfg': withDirective('module Lock', 'Lock.cfg'),
    'ToggleOverride.cfg': btoa('\\* synod: allow unused-override\nCONSTANT Size = 1\nSPECIFICATION Spec\n'),
    'Choice.tla': btoa('---- MODULE Choice ----\nEXTENDS Consensus\n====\n'),
    'Choice.cfg': btoa(
      '\\* synod: bundled Consensus\nCONSTANT Value = {a, b}\nSPECIFICATION Spec\nINVARIANT Inv\nCHECK_DEADLOCK FALSE\n',
    ),
  };
}

export async function writeDirectorySample(root: string): Promise<DirectorySample> {
  const files = modelDirectory();
  return { files, verdicts: await checkDirectory(root, files) };
}

export function checkDirectory(root: string, files: Files): Promise<DirectorySample['verdicts']> {
  return withScratch(async ({ dir }) => {
    unpack(files, dir);
    const { stdout } = await runCommand(root, ['check', dir, '--json']);
    const models: readonly { cfg: string; verdict: string }[] = JSON.parse(stdout).models;
    return Object.fromEntries(models.map(({ cfg, verdict }) => [basename(cfg), verdict]));
  });
}
