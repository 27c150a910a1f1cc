<?php
// Reads a stored case as PHP usually does, which turns {} into [], and sends it back under another name.
function call($path, $body = null) {
    $http = ['header' => ['Authorization: Bearer ' . getenv('KUNCI'), 'Content-Type: application/json'], 'ignore_errors' => true];
    if ($body !== null) $http += ['method' => 'POST', 'content' => json_encode($body)];
    return json_decode(file_get_contents(getenv('PBJ_URL') . "/api$path", false, stream_context_create(['http' => $http])), true);
}
echo json_encode(call('/kasus', ['kasus' => 'php'] + call("/kasus/$argv[1]")['kasus']));
