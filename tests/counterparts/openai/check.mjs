// Checks requests to the Responses API against the types of OpenAI's own SDK, which are generated from its OpenAPI document.
// Reads a JSON list of request bodies on standard input, and prints the compiler's objections. Run it in the folder where the
// packages are installed.
import { spawnSync } from 'node:child_process';
import { mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

using folder = mkdtempDisposableSync('check-');
const file = join(folder.path, 'requests.ts');
const requests = JSON.stringify(JSON.parse(readFileSync(0, 'utf8')), null, 1);
// as a literal, an object may have no unknown field
writeFileSync(
  file,
  `import type { ResponseCreateParamsStreaming } from 'openai/resources/responses/responses';
export const requests: ResponseCreateParamsStreaming[] = ${requests};`,
);
const options = ['--ignoreConfig', '--noEmit', '--strict', '--skipLibCheck', '--module', 'nodenext'];
const { status, stdout } = spawnSync(process.execPath, ['node_modules/typescript/bin/tsc', ...options, file], {
  encoding: 'utf8',
  stdio: ['ignore', 'pipe', 'inherit'],
});
process.stdout.write(stdout);
if (status !== 0 && stdout === '') process.exitCode = 1;
