// The page for uploads: the list of chosen files, which are sent one after another.
import { OK, REFUSED, upload } from "./channel.js";

// Android gives some videos no type
const VIDEO_NAME = /\.(mp4|m4v|mov|webm|mkv)$/i;

/** @param {string} selector @param {ParentNode} within */
const find = (selector, within = document) => /** @type {HTMLElement} */ (within.querySelector(selector));
const given = () => find("#upload").dataset;

/** @typedef {"waiting" | "sending" | "done" | "refused" | "stopped"} Stage */
/** @typedef {{ file: File, row: HTMLElement, stage: Stage, shot: HTMLElement | null }} Item */
/** @type {Item[]} */
const items = [];
/** @type {AbortController | null} */
let running = null;

/** @param {Stage[]} stages */
const inStage = (...stages) => items.filter((item) => stages.includes(item.stage));
/** @param {File} file */
const isVideo = (file) => file.type.startsWith("video/") || VIDEO_NAME.test(file.name);

/** @param {Item} item @param {Stage} stage @param {string | undefined} sentence */
function show(item, stage, sentence) {
  item.stage = stage;
  item.row.className = stage;
  find(".hint", item.row).textContent = sentence ?? "";
  if (item.shot && stage === "done") find(".camera .button", item.shot).textContent = item.shot.dataset.retake ?? "";
  find("#summary").hidden = false;
  find("#count").textContent = `${inStage("done").length} / ${items.length}`;
  const isBusy = inStage("waiting", "sending").length > 0;
  find("#cancel").hidden = !isBusy;
  find("#retry").hidden = isBusy || inStage("stopped").length === 0;
}

/** The computer checks too, but a browser doesn't show an answer that comes before the upload ends. @param {File} file */
function refusalOf(file) {
  if (!isVideo(file) && file.size > Number(given().photoMax)) return given().largePhoto;
  if (isVideo(file) && file.size > Number(given().videoMax)) return given().largeVideo;
  const sent = inStage("done");
  const bytes = sent.reduce((sum, item) => sum + item.file.size, file.size);
  return sent.length >= Number(given().filesMax) || bytes > Number(given().bytesMax) ? given().full : undefined;
}

/** @param {Item} item */
async function send(item) {
  const { file } = item;
  const bar = /** @type {HTMLProgressElement} */ (find("progress", item.row));
  const type = isVideo(file) ? "video/*" : "image/*";
  const shot = item.shot?.dataset.shot ?? "";
  const fields = { path: "files", type, name: file.name, modified: String(file.lastModified), shot };
  running = new AbortController();
  const { signal } = running;
  bar.value = 0;
  show(item, "sending", "");
  const answer = await upload(fields, file, (share) => (bar.value = share), signal).catch(() => null);
  const sentence = await answer?.content.text();
  if (signal.aborted) return;
  if (answer?.status === OK) show(item, "done", sentence);
  else if (answer?.status === REFUSED) show(item, "refused", sentence);
  else show(item, "stopped", given().interrupted);
  running = null;
  sendNext();
}

function sendNext() {
  for (const item of inStage("waiting")) {
    if (running) return;
    const refusal = refusalOf(item.file);
    if (refusal) show(item, "refused", refusal);
    else send(item);
  }
}

/** A shot's newer photo replaces those that haven't been sent, and shows in their place. @param {HTMLElement} shot */
function forgetEarlier(shot) {
  const kept = items.filter((item) => item.shot !== shot || item.stage === "sending" || item.stage === "done");
  items.splice(0, items.length, ...kept);
  find("ul", shot).replaceChildren();
}

/** @param {File} file @param {HTMLElement | null} shot */
function enqueue(file, shot) {
  if (shot) forgetEarlier(shot);
  const row = (shot ? find("ul", shot) : find("#list")).appendChild(document.createElement("li"));
  row.appendChild(document.createElement("bdi")).textContent = file.name;
  row.appendChild(document.createElement("span")).className = "hint";
  row.appendChild(document.createElement("progress")).setAttribute("aria-label", file.name);
  /** @type {Item} */
  const item = { file, row, stage: "waiting", shot };
  items.push(item);
  show(item, "waiting", given().waiting);
}

export function setUpUpload() {
  find("#upload").addEventListener("change", (event) => {
    const input = /** @type {HTMLInputElement} */ (event.target);
    const shot = /** @type {HTMLElement | null} */ (input.closest(".shot"));
    for (const file of Array.from(input.files ?? [])) enqueue(file, shot);
    input.value = "";
    sendNext();
  });
  find("#cancel").addEventListener("click", () => {
    inStage("waiting", "sending").forEach((item) => show(item, "stopped", given().cancelled));
    running?.abort();
    running = null;
  });
  find("#retry").addEventListener("click", () => {
    inStage("stopped").forEach((item) => show(item, "waiting", given().waiting));
    sendNext();
  });
}
