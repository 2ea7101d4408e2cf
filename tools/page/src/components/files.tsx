import { decodeText } from '@synod/tla/internal';
import type { JSX } from 'preact';
import type { OpenedFile } from '../types.js';

/** @throws InputError if a file is UTF-16 without a byte-order mark, or is not text */
export function readFiles(files: readonly File[]): Promise<readonly OpenedFile[]> {
  return Promise.all(
    files.map(async (file) => ({
      name: file.name,
      text: decodeText(new Uint8Array(await file.arrayBuffer()), { file: file.name }),
    })),
  );
}

/** A button that opens files. */
export function OpenFiles(props: { label: string; open: (files: readonly File[]) => void }): JSX.Element {
  return (
    <label class="btn file">
      {props.label}
      <input
        type="file"
        multiple
        onChange={({ currentTarget }) => {
          props.open([...(currentTarget.files ?? [])]);
          // Reset the input, so that the same file can be opened again.
          currentTarget.value = '';
        }}
      />
    </label>
  );
}

/** Downloads the text as a file. */
export function saveFile(name: string, text: string): void {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(new Blob([text], { type: 'text/plain' }));
  link.download = name;
  link.click();
  URL.revokeObjectURL(link.href);
}
