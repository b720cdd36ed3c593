module clio

go 1.18
